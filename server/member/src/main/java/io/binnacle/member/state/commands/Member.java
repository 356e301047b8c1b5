package io.binnacle.member.state.commands;

import io.binnacle.base.Bytes;
import io.binnacle.base.StandbyNames;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.RawText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A cluster member, as stored in log entries and the bucket {@code members}.
 *
 * @param id the unsigned member id
 * @param peerUrls the URLs other members use to reach it
 * @param learner whether it is a non-voting member
 * @param name the name it published; empty until its first start
 * @param clientUrls the client URLs it published; empty until its first start, and for a standby
 */
public record Member(long id, List<String> peerUrls, boolean learner, String name, List<String> clientUrls) {

    public Member {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** The id as etcd writes it: hexadecimal without leading zeros. */
    public static String hex(long id) {
        return Long.toHexString(id);
    }

    /** Parses what {@link #hex} wrote. */
    public static long ofHex(String id) throws IOException {
        try {
            return Long.parseUnsignedLong(id, 16);
        } catch (NumberFormatException none) {
            throw new IOException("invalid member id " + id, none);
        }
    }

    /** Parses an id that may be absent, which files and requests write as 0. */
    public static OptionalLong ofOptionalHex(String id) throws IOException {
        long parsed = ofHex(id);
        return parsed == 0 ? OptionalLong.empty() : OptionalLong.of(parsed);
    }

    public Member withAttributes(String newName, List<String> newClientUrls) {
        return new Member(id, peerUrls, learner, newName, newClientUrls);
    }

    public Member withPeerUrls(List<String> urls) {
        return new Member(id, urls, learner, name, clientUrls);
    }

    /** Whether it is a learner that is to stay one. */
    public boolean isStandby() {
        return learner && StandbyNames.isMarked(name);
    }

    /** Its name without a standby's mark. */
    public String givenName() {
        return StandbyNames.given(name);
    }

    /** Whether a process has published itself under this id. */
    public boolean hasRun() {
        return !clientUrls.isEmpty() || StandbyNames.isMarked(name);
    }

    /** Encodes the promotion of a learner, as a membership change carries it. */
    public static Bytes promotion(long id) {
        return new JsonObject()
                .unsigned("id", id)
                .list("peerURLs", null)
                .put("isPromote", true)
                .toBytes();
    }

    public Member promoted() {
        return new Member(id, peerUrls, false, name, clientUrls);
    }

    /** The member as clients get it. */
    public io.binnacle.api.etcdserverpb.Member message() {
        return io.binnacle.api.etcdserverpb.Member.newBuilder()
                .setID(id)
                .setName(RawText.shown(name))
                .addAllPeerURLs(peerUrls)
                .addAllClientURLs(clientUrls)
                .setIsLearner(learner)
                .build();
    }

    public static List<io.binnacle.api.etcdserverpb.Member> messages(List<Member> members) {
        return members.stream().map(Member::message).toList();
    }

    /** Encodes the member as the JSON that etcd stores: same field names and order, with empty fields omitted. */
    public Bytes toJson() {
        return json().toBytes();
    }

    /** What {@link #toJson} encodes, for a list of members. */
    public JsonObject json() {
        JsonObject json = new JsonObject().unsigned("id", id).list("peerURLs", peerUrls);
        if (learner) json.put("isLearner", true);
        if (!name.isEmpty()) json.put("name", name);
        return clientUrls.isEmpty() ? json : json.list("clientURLs", clientUrls);
    }

    /**
     * Parses a member from JSON, ignoring unknown fields.
     *
     * @throws IOException if the input is not a JSON object or has no id
     */
    public static Member fromJson(Bytes json) throws IOException {
        return of(Json.parse(json));
    }

    /**
     * Reads a member from already parsed JSON.
     *
     * @throws IOException if the value is not an object or has no id
     */
    public static Member of(Json json) throws IOException {
        return new Member(
                idOf(json.get("id")),
                json.get("peerURLs").texts(),
                json.get("isLearner").isTrue(),
                json.get("name").text(),
                json.get("clientURLs").texts());
    }

    private static long idOf(Json id) throws IOException {
        if (id.kind() != Json.Kind.NUMBER) throw new IOException("member has no id");
        try {
            return Long.parseUnsignedLong(id.text());
        } catch (NumberFormatException none) {
            throw new IOException("invalid member id " + id.text(), none);
        }
    }

    /** Parses a JSON array of members. */
    public static List<Member> listOf(Json array) throws IOException {
        List<Member> members = new ArrayList<>();
        for (Json each : array.elements()) members.add(of(each));
        return List.copyOf(members);
    }
}
