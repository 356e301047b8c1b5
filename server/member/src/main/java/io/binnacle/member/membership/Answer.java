package io.binnacle.member.membership;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.apply.Member;
import io.binnacle.member.membership.Ruling.Kind;
import io.binnacle.member.membership.Ruling.Word;
import io.binnacle.member.peer.PeerAnswer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The response to a petition.
 *
 * @param acted whether a removal may have been proposed for the asker
 * @param members the cluster, as the answering member sees it
 */
record Answer(Word word, boolean acted, List<Member> members) {

    Bytes toBytes() {
        return new JsonObject()
                .put("ruling", word.kind().name())
                .put("member", Member.hex(word.id()))
                .put("reason", word.reason())
                .put("acted", acted)
                .list("members", members.stream().map(Member::json).toList())
                .toBytes();
    }

    /** Whether the peer will take no petition until an operator has changed something. */
    static boolean isUnable(PeerAnswer response) {
        return response instanceof PeerAnswer.Answered answered
                && (answered.status() == 403 || answered.status() == 404);
    }

    /** The answer in a response. Where there is none, it is to ask elsewhere, and the peer may have acted. */
    static Answer in(PeerAnswer response) {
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

    private static Answer none(String why) {
        return new Answer(new Word(Kind.ELSEWHERE, 0, why), true, List.of());
    }

    private static Answer parse(Bytes body) {
        try {
            Json json = Json.parse(body);
            List<Member> members = new ArrayList<>();
            for (Json each : json.get("members").elements()) members.add(Member.of(each));
            Word word = new Word(
                    Kind.valueOf(json.get("ruling").text()),
                    Member.ofHex(json.get("member").text()),
                    json.get("reason").text());
            return new Answer(word, json.get("acted").isTrue(), members);
        } catch (IOException | IllegalArgumentException malformed) {
            return none("malformed answer: " + malformed.getMessage());
        }
    }
}
