package io.binnacle.prove.incidents;

import java.util.List;
import java.util.function.Predicate;

/**
 * One thing that goes wrong, and its cure by hand.
 *
 * @param row how the command line and the table name it
 * @param prepare readies a healthy cluster, before the load begins
 * @param ended what must hold at its end, besides a whole cluster and a calm load
 */
record Incident(
        String row,
        String title,
        List<Trait> traits,
        List<String> flags,
        Act prepare,
        Act strike,
        Predicate<Scene> ended,
        Act cure) {

    /** What sets an incident apart. */
    enum Trait {
        /** Its members run under {@code slowsync}. */
        SLOW_DISKS,
        /** Its members talk to each other over TLS. */
        PEER_TLS,
        /** Its cluster has grown from one member, whose flags name only itself. */
        GROWN,
        /** It takes all processors, so nothing is played beside it. */
        ALONE,
        /** No autopilot may end it, and its cure may lose writes. */
        BY_HAND
    }

    /** Something that is done to a cluster. */
    interface Act {
        void on(Scene scene) throws Exception;
    }

    static Incident of(String row, String title, Act strike, Act cure) {
        return new Incident(row, title, List.of(), List.of(), _ -> {}, strike, _ -> true, cure);
    }

    Incident with(Trait trait) {
        return new Incident(row, title, List.of(trait), flags, prepare, strike, ended, cure);
    }

    Incident withFlag(String flag) {
        return new Incident(row, title, traits, List.of(flag), prepare, strike, ended, cure);
    }

    Incident after(Act preparation) {
        return new Incident(row, title, traits, flags, preparation, strike, ended, cure);
    }

    Incident until(Predicate<Scene> end) {
        return new Incident(row, title, traits, flags, prepare, strike, end, cure);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
