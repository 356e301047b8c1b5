package io.binnacle.member.replication.startup;

import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.Set;

/** The member to which the old data in a directory belongs. */
public sealed interface DataOwner {

    /** There is no old data. */
    record None() implements DataOwner {}

    /** There is old data, which does not say whose it is. */
    record Unknown() implements DataOwner {}

    /** The data is of the member with this id. */
    record Known(long id) implements DataOwner {}

    /** Parses what {@link #hex} wrote. */
    static DataOwner ofHex(String text) throws IOException {
        long id = Member.ofHex(text);
        if (id == 0) return new None();
        return id == -1 ? new Unknown() : new Known(id);
    }

    /** Its form in files and requests. */
    default String hex() {
        return switch (this) {
            case None unused -> Member.hex(0);
            case Unknown unused -> Member.hex(-1);
            case Known(long id) -> Member.hex(id);
        };
    }

    default boolean hasData() {
        return !(this instanceof None);
    }

    default boolean is(long member) {
        return this instanceof Known(long id) && id == member;
    }

    default boolean isAmong(Set<Long> members) {
        return this instanceof Known(long id) && members.contains(id);
    }
}
