package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Kind;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.List;

/**
 * The response to a request.
 *
 * @param acted whether a removal may have been proposed for the asker
 * @param members the cluster, as the answering member sees it
 */
record MembershipResponse(Response decision, boolean acted, List<Member> members) {

    Bytes toBytes() {
        return new JsonObject()
                .put("ruling", decision.kind().name())
                .put("member", Member.hex(decision.id()))
                .put("reason", decision.reason())
                .put("acted", acted)
                .list("members", members.stream().map(Member::json).toList())
                .toBytes();
    }

    /** Whether the peer will take no request until an operator has changed something. */
    static boolean isUnsupported(PeerAnswer response) {
        return response instanceof PeerAnswer.Answered answered
                && (answered.status() == 403 || answered.status() == 404);
    }

    /**
     * Parses a peer's HTTP response. A timeout or an error becomes {@code ELSEWHERE}, and counts as {@code acted},
     * since the peer may have proposed the removal before it failed.
     */
    static MembershipResponse in(PeerAnswer response) {
        return switch (response) {
            case PeerAnswer.Failed(String why) -> none(why);
            case PeerAnswer.Answered answered ->
                switch (answered.status()) {
                    case 200 -> parse(answered.body());
                    case 404 -> none("it runs etcd, or its autopilot is not in mode full");
                    default -> none(answered.body().toUtf8().strip());
                };
        };
    }

    private static MembershipResponse none(String why) {
        return new MembershipResponse(Response.elsewhere(why), true, List.of());
    }

    private static MembershipResponse parse(Bytes body) {
        try {
            Json json = Json.parse(body);
            List<Member> members = Member.listOf(json.get("members"));
            Response decision = new Response(
                    Kind.valueOf(json.get("ruling").text()),
                    Member.ofHex(json.get("member").text()),
                    json.get("reason").text());
            return new MembershipResponse(decision, json.get("acted").isTrue(), members);
        } catch (IOException | IllegalArgumentException malformed) {
            return none("malformed answer: " + malformed.getMessage());
        }
    }
}
