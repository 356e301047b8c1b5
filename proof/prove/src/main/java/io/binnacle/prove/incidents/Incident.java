package io.binnacle.prove.incidents;

import java.util.List;
import java.util.function.Predicate;

/**
 * A fault, and the runbook with which an operator cures it.
 *
 * @param row how the command line and the table name it
 * @param etcdFlags what an operator of etcd would have set against it; Binnacle does not get these
 * @param prepare readies a healthy cluster, before the load begins
 * @param ended what must hold at its end, besides three healthy voters and requests that succeed
 */
record Incident(
        String row,
        String title,
        List<Trait> traits,
        List<String> flags,
        List<String> etcdFlags,
        Act prepare,
        Act fault,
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
        /** The autopilot must leave it to an operator, because its cure may lose writes. */
        BY_HAND
    }

    /** Something that is done to a cluster. */
    interface Act {
        void on(Scene scene) throws Exception;
    }

    static Incident of(String row, String title, Act fault, Act cure) {
        return new Incident(row, title, List.of(), List.of(), List.of(), _ -> {}, fault, _ -> true, cure);
    }

    Incident with(Trait trait) {
        return new Incident(row, title, List.of(trait), flags, etcdFlags, prepare, fault, ended, cure);
    }

    Incident withFlag(String flag) {
        return new Incident(row, title, traits, List.of(flag), etcdFlags, prepare, fault, ended, cure);
    }

    Incident withEtcdFlags(String... given) {
        return new Incident(row, title, traits, flags, List.of(given), prepare, fault, ended, cure);
    }

    Incident after(Act preparation) {
        return new Incident(row, title, traits, flags, etcdFlags, preparation, fault, ended, cure);
    }

    Incident until(Predicate<Scene> end) {
        return new Incident(row, title, traits, flags, etcdFlags, prepare, fault, end, cure);
    }

    String heading() {
        return row + ". " + title;
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
