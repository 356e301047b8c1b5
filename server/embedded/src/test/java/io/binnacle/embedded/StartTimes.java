package io.binnacle.embedded;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Prints the figures in docs/embedding.md. */
final class StartTimes {

    private static final int ROUNDS = 11;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private StartTimes() {}

    public static void main(String[] arguments) {
        List<EtcdCluster> open = new ArrayList<>();
        Runnable close = () -> open.removeLast().close();
        measure(
                "first member",
                1,
                () -> {},
                () -> open.add(EtcdCluster.builder().start()));
        for (int nodes : new int[] {1, 3}) {
            measure(
                    "warm start of " + nodes,
                    ROUNDS,
                    close,
                    () -> open.add(EtcdCluster.builder().withNodes(nodes).start()));
            measure("reset of " + nodes, ROUNDS, () -> put(open.getLast()), open.getLast()::reset);
        }
        close.run();
    }

    private static void put(EtcdCluster etcd) {
        try {
            URLConnection request =
                    etcd.leader().clientEndpoint().resolve("/v3/kv/put").toURL().openConnection();
            request.setDoOutput(true);
            request.getOutputStream().write("{\"key\":\"YQ==\"}".getBytes(StandardCharsets.UTF_8));
            request.getInputStream().close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void measure(String what, int rounds, Runnable prepare, Runnable work) {
        long[] nanos = new long[rounds];
        long cpuNanos = 0;
        long ownNanos = 0;
        for (int round = 0; round < rounds; round++) {
            prepare.run();
            cpuNanos -= SYSTEM.getProcessCpuTime();
            ownNanos -= THREADS.getCurrentThreadCpuTime();
            long began = System.nanoTime();
            work.run();
            nanos[round] = System.nanoTime() - began;
            ownNanos += THREADS.getCurrentThreadCpuTime();
            cpuNanos += SYSTEM.getProcessCpuTime();
        }
        Arrays.sort(nanos);
        System.out.printf(
                "%-16s median %7.1f ms, worst %7.1f ms, mean CPU %7.1f ms, of which the caller %7.1f ms%n",
                what,
                nanos[rounds / 2] / 1e6,
                nanos[rounds - 1] / 1e6,
                cpuNanos / 1e6 / rounds,
                ownNanos / 1e6 / rounds);
    }
}
