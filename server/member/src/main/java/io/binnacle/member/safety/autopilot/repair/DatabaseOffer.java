package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.List;

/**
 * A database that a peer holds ready.
 *
 * @param transfer names it in later requests
 * @param index its last entry
 * @param members who is to confirm it
 */
record DatabaseOffer(long transfer, long index, long revision, long lengthBytes, List<Member> members) {

    Bytes toJson() {
        return new JsonObject()
                .put("transfer", transfer)
                .put("index", index)
                .put("revision", revision)
                .put("length", lengthBytes)
                .list("members", members.stream().map(Member::json).toList())
                .toBytes();
    }

    static DatabaseOffer parse(Bytes text) throws IOException {
        Json json = Json.parse(text);
        List<Member> members = Member.listOf(json.get("members"));
        return new DatabaseOffer(
                positive(json, "transfer"),
                positive(json, "index"),
                positive(json, "revision"),
                positive(json, "length"),
                members);
    }

    private static long positive(Json json, String name) throws IOException {
        Long number = json.get(name).whole();
        if (number == null || number <= 0) throw new IOException("its offer has no " + name);
        return number;
    }
}
