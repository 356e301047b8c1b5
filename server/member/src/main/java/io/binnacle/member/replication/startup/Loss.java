package io.binnacle.member.replication.startup;

import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;

/**
 * The finding that a member cannot go on under its id, and holds nothing that its cluster lacks.
 *
 * @param clusterId its cluster, if that is known
 * @param peerUrls where other members may be found
 * @param evidence what was found, for the operator
 * @param displaced whether the data is sound, and only its addresses do not fit the pod. Each start finds that anew, so
 *     it is not stored
 * @param blank whether this start has found files that never held an entry; not stored either
 */
public record Loss(
        OptionalLong clusterId,
        DataOwner owner,
        List<String> peerUrls,
        String evidence,
        boolean displaced,
        boolean blank) {

    public Loss {
        peerUrls = List.copyOf(peerUrls);
    }

    public Loss(OptionalLong clusterId, DataOwner owner, List<String> peerUrls, String evidence) {
        this(clusterId, owner, peerUrls, evidence, false, false);
    }

    /** For data that tells neither its cluster nor its peers. */
    public Loss(DataOwner owner, String evidence) {
        this(OptionalLong.empty(), owner, List.of(), evidence);
    }

    /** For a member that has run. */
    public Loss(long clusterId, long memberId, List<String> peerUrls, String evidence) {
        this(OptionalLong.of(clusterId), new DataOwner.Known(memberId), peerUrls, evidence);
    }

    public Loss withPeerUrls(Collection<String> urls) {
        return new Loss(clusterId, owner, List.copyOf(urls), evidence, displaced, blank);
    }

    public Loss withBlank(boolean now) {
        return new Loss(clusterId, owner, peerUrls, evidence, displaced, now);
    }

    /** Parses what {@link #toJson} wrote. */
    public static Loss of(Json json) throws IOException {
        return new Loss(
                Member.ofOptionalHex(json.get("cluster").text()),
                DataOwner.ofHex(json.get("member").text()),
                json.get("peerURLs").texts(),
                json.get("evidence").text());
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("cluster", Member.hex(clusterId.orElse(0)))
                .put("member", owner.hex())
                .list("peerURLs", peerUrls)
                .put("evidence", evidence);
    }
}
