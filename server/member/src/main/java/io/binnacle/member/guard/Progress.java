package io.binnacle.member.guard;

import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.apply.Member;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The highest index that each member is known to have applied, by id. A member applies only what is committed and on
 * its disk, so its log can never again end below that index.
 */
record Progress(Map<Long, Long> applied) {

    static final Progress NONE = new Progress(Map.of());

    Progress {
        applied = Collections.unmodifiableMap(new TreeMap<>(applied));
    }

    /** Parses what {@link #toJson} wrote. */
    static Progress of(Json json) throws IOException {
        Map<Long, Long> applied = new TreeMap<>();
        for (Map.Entry<String, Json> member : json.fields().entrySet()) {
            Long index = member.getValue().whole();
            if (index == null) throw new IOException("invalid index of member " + member.getKey());
            applied.put(Member.ofHex(member.getKey()), index);
        }
        return new Progress(applied);
    }

    /** A member's index; 0 if nothing is known. */
    long of(long member) {
        return applied.getOrDefault(member, 0L);
    }

    Progress with(long member, long index) {
        return merged(new Progress(Map.of(member, index)));
    }

    Progress merged(Progress other) {
        Map<Long, Long> both = new TreeMap<>(applied);
        other.applied.forEach((member, index) -> both.merge(member, index, Math::max));
        return new Progress(both);
    }

    Progress only(Set<Long> members) {
        Map<Long, Long> kept = new TreeMap<>(applied);
        kept.keySet().retainAll(members);
        return new Progress(kept);
    }

    JsonObject toJson() {
        JsonObject json = new JsonObject();
        applied.forEach((member, index) -> json.put(Member.hex(member), index));
        return json;
    }
}
