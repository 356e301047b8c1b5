package io.binnacle.prove.pressure;

import java.util.Locale;

/** A group of like clients in a workload. Its text says in words what they do. */
sealed interface Role {

    /** How clients send and read. Most are fast in the end, so that a seed stays short. */
    enum Pace {
        FAST,
        /** Through a {@code TcpRelay}. */
        SLOW,
        /** The same, but for longer than any patience of a member's. */
        LASTINGLY_SLOW,
        /** The same to the end, so that the link alone should decide how long a call takes. */
        ALWAYS_SLOW,
        /** They first ask for no message, as in a long garbage collection. */
        PAUSED,
        /** Through a relay that only delays. */
        DISTANT
    }

    /** How the clients are connected. As JSON, each call under way has a connection of its own. */
    record Access(int connections, boolean json, Pace pace) {
        @Override
        public String toString() {
            return word(pace) + (json ? ", as JSON" : ", on " + connections + " connection(s)");
        }
    }

    enum Request {
        GET,
        LIST,
        STREAMED_LIST,
        PUT,
        TXN,
        /** Kubernetes' update of a key that has changed meanwhile, so that it reads the value instead. */
        STALE_UPDATE,
        /** The same for a deletion. */
        STALE_DELETION
    }

    Access access();

    /** Each caller makes its calls one after another, so one round is a burst. A call covers {@code keys} values. */
    record Calls(Access access, Request request, int callers, int rounds, int keys, int valueBytes) implements Role {
        @Override
        public String toString() {
            return (rounds == 1 ? "a burst of " + callers : callers + " steady callers with " + rounds)
                    + " %ss of %d x %d bytes, %s".formatted(word(request), keys, valueBytes, access);
        }
    }

    /**
     * Watchers of a prefix with one writer, each of whose writes puts {@code keys} values.
     *
     * @param past whether all is written before they start
     */
    record Watches(Access access, int watchers, boolean previous, boolean past, int writes, int keys, int valueBytes)
            implements Role {
        @Override
        public String toString() {
            return "%d watchers of %d %s writes of %d x %d bytes%s, %s"
                    .formatted(watchers, writes, past ? "past" : "new", keys, valueBytes, with(previous), access);
        }
    }

    /** Watchers of a prefix that is filled and deleted in rounds. A compaction follows each deletion at once. */
    record Deletions(Access access, int watchers, boolean previous, int rounds, int keys, int valueBytes)
            implements Role {
        @Override
        public String toString() {
            return "%d watchers of %d compacted deletions of %d x %d bytes%s, %s"
                    .formatted(watchers, rounds, keys, valueBytes, with(previous), access);
        }
    }

    /** A follower behind the proxy hangs. One client then puts large values, and another smaller ones after it. */
    record HungMember(Access access, int largePuts, int largeBytes, int smallPuts, int smallBytes) implements Role {
        @Override
        public String toString() {
            return "%d puts of %d bytes and then %d of %d beside a hung member, each sent thrice, %s"
                    .formatted(largePuts, largeBytes, smallPuts, smallBytes, access);
        }
    }

    /** Leases that are renewed by one stream on each connection. */
    record Leases(Access access, int leases) implements Role {
        @Override
        public String toString() {
            return leases + " leases, " + access;
        }
    }

    private static String with(boolean previous) {
        return previous ? " with previous values" : "";
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
