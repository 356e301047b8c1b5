package io.binnacle.member.safety.guard;

import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The highest index that each member is known to have applied, by id. A member applies only what is committed and on
 * its disk, so its log can never again end below that index.
 *
 * @param restores each member's {@link GuardFile#restore} when it was first heard of, if it had one. A restore gives
 *     the old ids again, so this tells whether an index is of the log before it
 */
record AppliedIndexes(Map<Long, Long> applied, Map<Long, Long> restores) {

    static final AppliedIndexes NONE = new AppliedIndexes(Map.of(), Map.of());

    AppliedIndexes {
        applied = Collections.unmodifiableMap(new TreeMap<>(applied));
        restores = Collections.unmodifiableMap(new TreeMap<>(restores));
    }

    /** Parses what {@link #addTo} wrote. */
    static AppliedIndexes of(Json json) throws IOException {
        return new AppliedIndexes(byId(json.get("applied")), byId(json.get("restores")));
    }

    private static Map<Long, Long> byId(Json json) throws IOException {
        Map<Long, Long> numbers = new TreeMap<>();
        for (Map.Entry<String, Json> member : json.fields().entrySet()) {
            Long number = member.getValue().whole();
            if (number == null) throw new IOException("invalid number for member " + member.getKey());
            numbers.put(Member.ofHex(member.getKey()), number);
        }
        return numbers;
    }

    /** A member's index; 0 if nothing is known. */
    long of(long member) {
        return applied.getOrDefault(member, 0L);
    }

    /** Whether a member has been restored, and this does not know of it. */
    boolean missesRestore(long member, long restore) {
        return restore != 0 && restore != restores.getOrDefault(member, 0L);
    }

    AppliedIndexes with(long member, long index, long restore) {
        return merged(new AppliedIndexes(Map.of(member, index), restore == 0 ? Map.of() : Map.of(member, restore)));
    }

    AppliedIndexes merged(AppliedIndexes other) {
        Map<Long, Long> highest = new TreeMap<>(applied);
        other.applied.forEach((member, index) -> highest.merge(member, index, Math::max));
        Map<Long, Long> first = new TreeMap<>(other.restores);
        first.keySet().removeAll(applied.keySet());
        first.putAll(restores);
        return new AppliedIndexes(highest, first);
    }

    AppliedIndexes only(Set<Long> members) {
        return new AppliedIndexes(only(applied, members), only(restores, members));
    }

    private static Map<Long, Long> only(Map<Long, Long> numbers, Set<Long> members) {
        Map<Long, Long> kept = new TreeMap<>(numbers);
        kept.keySet().retainAll(members);
        return kept;
    }

    JsonObject addTo(JsonObject json) {
        json.put("applied", toJson(applied));
        return restores.isEmpty() ? json : json.put("restores", toJson(restores));
    }

    private static JsonObject toJson(Map<Long, Long> numbers) {
        JsonObject json = new JsonObject();
        numbers.forEach((member, number) -> json.put(Member.hex(member), number));
        return json;
    }
}
