package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.url.MemberUrl;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.startup.DataOwner;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** What a member asks of another about its own place in the cluster. */
sealed interface MembershipRequest {

    Bytes toBytes();

    /** Posts the request to one member. */
    default void send(
            PeerCalls calls, List<String> urls, long clusterId, long timeoutNanos, Consumer<PeerAnswer> then) {
        calls.call(urls, "POST", MembershipRoute.PATH, PeerGuard.headers(clusterId), toBytes(), timeoutNanos, then);
    }

    /**
     * Asks the leader for the place of the member with this name.
     *
     * @param lost whose old data the asker has
     * @param replaces the id to remove, once the asker has noted that on its disk; without it, nothing is removed
     * @param resumes whether an earlier request may have removed that id
     * @param nonce of its {@link AddressProof}
     */
    record Replace(
            String name,
            List<String> peerUrls,
            SemVer version,
            DataOwner lost,
            OptionalLong replaces,
            boolean resumes,
            String nonce)
            implements MembershipRequest {

        Replace resumed() {
            return new Replace(name, peerUrls, version, lost, replaces, true, nonce);
        }

        @Override
        public Bytes toBytes() {
            return new JsonObject()
                    .put("petition", "replace")
                    .put("name", name)
                    .list("peerURLs", peerUrls)
                    .put("version", version.toString())
                    .put("lost", lost.hex())
                    .put("replaces", Member.hex(replaces.orElse(0)))
                    .put("resumes", resumes)
                    .put("nonce", nonce)
                    .toBytes();
        }
    }

    /**
     * Asks any other voter to list a member at its new address.
     *
     * @param from the URLs at which it was listed when it started
     * @param dryRun only asks whether it could be
     */
    record Move(long id, List<String> from, List<String> peerUrls, boolean dryRun) implements MembershipRequest {

        @Override
        public Bytes toBytes() {
            return new JsonObject()
                    .put("petition", "move")
                    .put("member", Member.hex(id))
                    .list("from", from)
                    .list("peerURLs", peerUrls)
                    .put("insists", !dryRun)
                    .toBytes();
        }
    }

    /** Parses a request's body. URLs that cannot be dialled are refused, as they would crash etcd members. */
    static MembershipRequest of(Bytes body) throws IOException {
        Json json = Json.parse(body);
        List<String> urls;
        try {
            urls = MemberUrl.sorted(json.get("peerURLs").texts());
        } catch (MemberUrl.Invalid invalid) {
            throw new IOException("invalid peerURLs: " + invalid.getMessage(), invalid);
        }
        if (urls.isEmpty()) throw new IOException("no peerURLs");
        return switch (json.get("petition").text()) {
            case "replace" -> replace(json, urls);
            case "move" ->
                new Move(
                        Member.ofHex(json.get("member").text()),
                        json.get("from").texts(),
                        urls,
                        !json.get("insists").isTrue());
            default -> throw new IOException("unknown kind of request");
        };
    }

    private static Replace replace(Json json, List<String> urls) throws IOException {
        String name = json.get("name").text();
        SemVer version = SemVer.parse(json.get("version").text());
        if (name.isEmpty() || version == null) throw new IOException("no name or no version");
        return new Replace(
                name,
                urls,
                version,
                DataOwner.ofHex(json.get("lost").text()),
                Member.ofOptionalHex(json.get("replaces").text()),
                json.get("resumes").isTrue(),
                json.get("nonce").text());
    }
}
