package io.binnacle.etcdctl;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.etcdctl.CheckLoad.Workload;
import java.util.Locale;

/** {@code check perf}: writes for a minute and reports whether performance was adequate. */
final class CheckPerf {
    private static final long LOAD_NANOS = 60_000_000_000L;
    private static final int KEY_BYTES = 256;
    private static final int VALUE_BYTES = 1024;
    private static final double THROUGHPUT_MIN = 0.9;
    private static final double SLOWEST_MAX = 0.5;
    private static final double DEVIATION_MAX = 0.1;

    private CheckPerf() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        Workload load = Workload.of(call);
        String prefix = call.flags().string("prefix");
        try (Session session = Session.open(call)) {
            CheckLoad.checkUnused(session, prefix, "'etcdctl del --prefix " + prefix + "'");
            try (CheckLoad writes = new CheckLoad(session, prefix, load.clients())) {
                Interrupts.onSignal(writes::stop);
                double seconds = writes.run(load.perSecond(), LOAD_NANOS, Long.MAX_VALUE, KEY_BYTES, VALUE_BYTES);
                writes.cleanUp();
                verdict(call.out(), writes, seconds, load.perSecond());
            }
        }
    }

    private static void verdict(Output out, CheckLoad writes, double seconds, int wanted) throws CommandFailure {
        boolean good = !writes.reportErrors();
        double rate = writes.count() / seconds;
        int shown = (int) rate + 1;
        boolean fast = rate / wanted > THROUGHPUT_MIN;
        out.line(
                fast
                        ? "PASS: Throughput is " + shown + " writes/s"
                        : "FAIL: Throughput too low: " + shown + " writes/s");
        boolean prompt = writes.slowestSeconds() <= SLOWEST_MAX;
        out.line((prompt ? "PASS: Slowest request took " : "Slowest request took too long: ")
                + seconds(writes.slowestSeconds()));
        boolean even = writes.deviationSeconds() <= DEVIATION_MAX;
        out.line((even ? "PASS: Stddev is " : "Stddev too high: ") + seconds(writes.deviationSeconds()));
        good &= fast && prompt && even;
        out.line(good ? "PASS" : "FAIL");
        if (!good) throw CommandFailure.silent(Exits.ERROR);
    }

    private static String seconds(double value) {
        return String.format(Locale.ROOT, "%.6fs", value);
    }
}
