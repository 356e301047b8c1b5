package io.binnacle.ctl;

/** Forwards to {@link io.binnacle.etcdctl.Etcdctl}. */
public final class Etcdctl {
    private Etcdctl() {}

    /** Runs the program and exits the JVM with its exit code. */
    public static void main(String[] arguments) {
        io.binnacle.etcdctl.Etcdctl.main(arguments);
    }
}
