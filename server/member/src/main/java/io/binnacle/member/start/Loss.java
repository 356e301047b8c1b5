package io.binnacle.member.start;

import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.apply.Member;
import java.io.IOException;
import java.util.List;

/**
 * The finding that a member cannot go on under its id, and holds nothing that its cluster lacks.
 *
 * @param clusterId its cluster; 0 if that is not known
 * @param memberId the id that its old data belongs to; 0 if there is none, or {@link #UNKNOWN}
 * @param peerUrls where other members may be found
 * @param evidence what was found, for the operator
 */
public record Loss(long clusterId, long memberId, List<String> peerUrls, String evidence) {

    /** The member id of old data that does not say whose it is. */
    public static final long UNKNOWN = -1;

    public Loss {
        peerUrls = List.copyOf(peerUrls);
    }

    /** Parses what {@link #toJson} wrote. */
    public static Loss of(Json json) throws IOException {
        return new Loss(
                Member.ofHex(json.get("cluster").text()),
                Member.ofHex(json.get("member").text()),
                json.get("peerURLs").texts(),
                json.get("evidence").text());
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("cluster", Member.hex(clusterId))
                .put("member", Member.hex(memberId))
                .list("peerURLs", peerUrls)
                .put("evidence", evidence);
    }
}
