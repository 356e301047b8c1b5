package io.binnacle.utl;

/** Forwards to {@link io.binnacle.etcdutl.Etcdutl}. */
public final class Etcdutl {
    private Etcdutl() {}

    /** Runs the program and exits the JVM with its exit code. */
    public static void main(String[] arguments) {
        io.binnacle.etcdutl.Etcdutl.main(arguments);
    }
}
