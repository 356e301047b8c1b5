package io.binnacle.etcdctl;

import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.client.HttpPage;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.status.Scrape;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import io.binnacle.etcdctl.CheckLoad.Workload;
import java.io.IOException;
import java.util.Locale;

/** {@code check datascale}: measures how much memory a member needs for a given number of keys. */
final class CheckDatascale {
    private static final int KEY_BYTES = 512;
    private static final int VALUE_BYTES = 512;
    private static final double MIB = 1024 * 1024;
    private static final long FETCH_NANOS_MAX = 10_000_000_000L;
    private static final String METRIC = "process_resident_memory_bytes";

    private CheckDatascale() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        Workload load = Workload.of(call);
        String prefix = call.flags().string("prefix");
        try (Session session = Session.open(call)) {
            CheckLoad.checkUnused(session, prefix, "etcdctl del --prefix " + prefix);
            double before = resident(call, session.config(), "before");
            call.out()
                    .line("Start data scale check for work load [" + load.keys() + " key-value pairs, "
                            + (KEY_BYTES + VALUE_BYTES) + " bytes per key-value, " + load.clients()
                            + " concurrent clients].")
                    .flush();
            try (CheckLoad writes = new CheckLoad(session, prefix, load.clients())) {
                writes.run(0, Long.MAX_VALUE, load.keys(), KEY_BYTES, VALUE_BYTES);
                double after = resident(call, session.config(), "after");
                writes.cleanUp();
                if (writes.reportErrors()) throw CommandFailure.silent(Exits.ERROR);
                call.out()
                        .line("PASS: Approximate system memory used : "
                                + String.format(Locale.ROOT, "%.2f", (after - before) / MIB) + " MB.");
            }
        }
    }

    private static double resident(Invocation call, ClientConfig config, String when)
            throws CommandFailure, InterruptedException {
        try {
            return resident(call.console(), config);
        } catch (IOException e) {
            call.out()
                    .line(String.valueOf(e.getMessage()))
                    .line("FAIL: Could not read " + METRIC + " " + when + " the put operations.");
            throw CommandFailure.silent(Exits.ERROR);
        }
    }

    /** The first endpoint's resident memory in bytes, fetched with the same certificates as the other calls. */
    static double resident(Console console, ClientConfig config)
            throws IOException, CommandFailure, InterruptedException {
        ChannelSettings transport = Connector.transport(config, console);
        Endpoint first = transport.endpoints().getFirst();
        String page;
        try {
            page = HttpPage.get(transport, "/metrics", FETCH_NANOS_MAX);
        } catch (IOException e) {
            String url = (config.secured() ? "https://" : "http://") + first.target() + "/metrics";
            throw new IOException("fetch error: http.Get(" + url + ") failed: " + e.getMessage(), e);
        }
        double bytes = Scrape.parse(page).sum(METRIC);
        if (bytes == 0) throw new IOException("no metric " + METRIC);
        return bytes;
    }
}
