package io.binnacle.api.status;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a standby says about itself, with or without its cluster. As JSON it is the page {@value #PATH}; fields may be
 * added, but never changed.
 *
 * @param lag it has every write that was acknowledged this long ago; null if it knows of no such time
 * @param transferFailure why it could not store the last database that the leader sent; empty if it could
 * @param lowLimits its flags that would refuse a request which the voters have taken
 * @param walDir empty if it is the default
 * @param members as it last knew them
 */
public record StandbyStatus(
        @Nullable Duration lag,
        Hashes hashes,
        String transferFailure,
        List<String> lowLimits,
        String dataDir,
        String walDir,
        List<Member> members) {
    /** Where a standby serves it. */
    public static final String PATH = "/standby";

    /** Longer than an election, and than a read that one has lost. */
    private static final Duration FOLLOWING_LAG_MAX = Duration.ofSeconds(10);

    /**
     * The comparisons with the leader since the standby started.
     *
     * @param since when the first one agreed
     * @param differingRevision the first that did not agree; 0 if all did
     */
    public record Hashes(long agreed, Instant since, long differingRevision) {
        public static final Hashes NONE = new Hashes(0, Instant.EPOCH, 0);
    }

    public StandbyStatus {
        lowLimits = List.copyOf(lowLimits);
        members = List.copyOf(members);
    }

    /** Whether it keeps up with a cluster that has a quorum. */
    public boolean follows() {
        return lag != null && lag.compareTo(FOLLOWING_LAG_MAX) < 0;
    }

    public JsonObject toJson() {
        JsonObject json = new JsonObject();
        if (lag != null) json.put("lagMillis", lag.toMillis());
        return json.put("hashesAgreed", hashes.agreed())
                .put("agreedSinceSeconds", hashes.since().getEpochSecond())
                .put("differingRevision", hashes.differingRevision())
                .put("transferFailure", transferFailure)
                .list("lowLimits", lowLimits)
                .put("dataDir", dataDir)
                .put("walDir", walDir)
                .list("members", members.stream().map(StandbyStatus::json).toList());
    }

    private static JsonObject json(Member member) {
        return new JsonObject()
                .put("id", Long.toHexString(member.getID()))
                .put("name", member.getName())
                .put("learner", member.getIsLearner())
                .list("peerUrls", member.getPeerURLsList())
                .list("clientUrls", member.getClientURLsList());
    }

    /**
     * Reads what {@link #toJson} wrote.
     *
     * @throws BadJson if the text is something else
     */
    public static StandbyStatus parse(String text) throws BadJson {
        Json json = Json.parse(Bytes.utf8(text));
        if (json.get("dataDir").kind() != Json.Kind.STRING) throw new BadJson("not the status of a standby");
        Long lag = json.get("lagMillis").whole();
        try {
            return new StandbyStatus(
                    lag == null ? null : Duration.ofMillis(lag),
                    new Hashes(
                            json.wholeOrZero("hashesAgreed"),
                            Instant.ofEpochSecond(json.wholeOrZero("agreedSinceSeconds")),
                            json.wholeOrZero("differingRevision")),
                    json.get("transferFailure").text(),
                    json.get("lowLimits").texts(),
                    json.get("dataDir").text(),
                    json.get("walDir").text(),
                    json.get("members").elements().stream()
                            .map(StandbyStatus::member)
                            .toList());
        } catch (NumberFormatException | DateTimeException wrong) {
            throw new BadJson("a standby's status has an invalid id or time");
        }
    }

    private static Member member(Json json) {
        return Member.newBuilder()
                .setID(Long.parseUnsignedLong(json.get("id").text(), 16))
                .setName(json.get("name").text())
                .setIsLearner(json.get("learner").isTrue())
                .addAllPeerURLs(json.get("peerUrls").texts())
                .addAllClientURLs(json.get("clientUrls").texts())
                .build();
    }
}
