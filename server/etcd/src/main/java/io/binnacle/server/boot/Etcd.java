package io.binnacle.server.boot;

import io.binnacle.etcd.log.LogError;

/** The {@code etcd} program under the name of its first main class, for scripts and units that run {@code java}. */
public final class Etcd {

    private Etcd() {}

    /** Runs as {@code bin/etcd} does with these arguments. */
    public static void main(String[] arguments) throws LogError {
        io.binnacle.etcd.Etcd.main(arguments);
    }
}
