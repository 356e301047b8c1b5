package io.binnacle.prove.kubernetes;

import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.Check;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.OpenCall;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures how long a consistent read waits for watch progress. The API server answers it from its cache once the cache
 * has reached the store's revision. If the last write was to another resource, only a progress report tells it so.
 */
final class ProgressScenario {
    private static final int REQUESTS = 1_000;
    private static final int LISTS = 60;
    /** Longer than the 100 ms that the API server leaves between its requests for progress. */
    private static final Duration SELDOM = Duration.ofMillis(230);
    /** Far less than the ten minutes after which a member reports unasked. */
    private static final Duration REPORT_MAX = Duration.ofSeconds(30);

    private ProgressScenario() {}

    static void run(Site site) throws IOException, StartFailure {
        timeRequests(OurServer.find().orElseThrow(), site.folder("data"));
        timeRequests(site.programs().etcd().server(), site.folder("data"));
        for (Store store : Store.values()) {
            ControlPlane plane = ControlPlane.init(site, store.stacked(site));
            Host host = plane.hosts().getFirst();
            new Members(site, host).requireVoters(plane.hosts(), store);
            timeLists(store + ", unasked every 5s", plane.live());
            String manifest = Kubelet.MANIFESTS + "/etcd.yaml";
            host.run(
                    "sed -i s/notify-interval=5s/notify-interval=100ms/ $FILE; grep interval=100ms $FILE",
                    "FILE=" + manifest);
            plane.awaitPods(host);
            timeLists(store + ", unasked every 100ms", plane.live());
            plane.kill();
        }
    }

    /** Each single request must be answered, with the revision of the write just before it. */
    private static void timeRequests(ServerCommand command, Path data) throws StartFailure {
        try (Node member = Node.serving(command, data)) {
            EtcdClient client = member.client();
            long[] written = {client.awaitReads()};
            OpenCall watch = client.watch(Kv.watch("quiet"));
            watch.message(WatchResponse.parser(), REPORT_MAX);
            Timing.report(
                    command.name() + ": RequestProgress",
                    REQUESTS,
                    () -> written[0] = client.write(Kv.put("busy", "")),
                    () -> Check.that(askProgress(watch) == written[0], "a progress report missed the last write"));
        }
    }

    /** Returns the revision of the response. */
    private static long askProgress(OpenCall watch) {
        watch.send(Kv.progress());
        return watch.message(WatchResponse.parser(), REPORT_MAX).getHeader().getRevision();
    }

    private static void timeLists(String setting, Api api) {
        AtomicInteger serial = new AtomicInteger();
        Runnable write =
                () -> api.apply(Traffic.Kind.CACHED.path("busy"), Traffic.Kind.CACHED.object(serial.incrementAndGet()));
        Runnable list = () -> api.get(Api.DEFAULT_NAMESPACE + "secrets");
        Timing.report(setting + ": list after a write, back to back", LISTS, write, list);
        Timing.report(
                setting + ": list after a write, seldom",
                LISTS,
                () -> {
                    Waiting.pause(SELDOM);
                    write.run();
                },
                list);
        Timing.report(setting + ": list with nothing to wait for", LISTS, () -> {}, list);
    }
}
