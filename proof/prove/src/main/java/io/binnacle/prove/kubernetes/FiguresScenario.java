package io.binnacle.prove.kubernetes;

import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.util.Locale;

/** Measures pods a second and list times on a control plane of one host, with each store in turn. */
final class FiguresScenario {
    private static final int PODS = 1_000;
    private static final int WARM_UP_PODS = 100;
    private static final int LISTS = 20;
    /** By default, the controllers' own rate limits would set the pace. */
    private static final String UNTHROTTLED = """
        controllerManager:
          extraArgs: [{name: kube-api-qps, value: "2000"}, {name: kube-api-burst, value: "2000"}]
        scheduler:
          extraArgs: [{name: kube-api-qps, value: "2000"}, {name: kube-api-burst, value: "2000"}]
        """;

    private FiguresScenario() {}

    static void run(Site site) throws IOException {
        for (Store store : Store.values()) {
            ControlPlane plane = ControlPlane.init(site, store.stacked(site) + UNTHROTTLED);
            Host host = plane.hosts().getFirst();
            Members members = new Members(site, host);
            members.requireVoters(plane.hosts(), store);
            plane.roll(WARM_UP_PODS);
            plane.roll(0);
            double cpuSeconds = members.metric(host, "process_cpu_seconds_total");
            long begun = System.nanoTime();
            plane.roll(PODS);
            System.out.printf(
                    Locale.ROOT,
                    "%s: %.1f pods a second; the member took %.1f s of CPU and holds %.0f MB%n",
                    store,
                    PODS * 1e9 / (System.nanoTime() - begun),
                    members.metric(host, "process_cpu_seconds_total") - cpuSeconds,
                    members.metric(host, "process_resident_memory_bytes") / 1e6);
            timeList(store + ": " + PODS + " pods from the cache", plane.live(), "pods");
            timeList(store + ": " + PODS + " events from the store", plane.live(), "events?limit=" + PODS);
            plane.kill();
        }
    }

    private static void timeList(String what, Api api, String query) {
        String path = Api.DEFAULT_NAMESPACE + query;
        Waiting.patiently(what, () -> api.get(path).path("items").size() == PODS);
        Timing.report(what, LISTS, () -> {}, () -> api.tryGet(path).required(what));
    }
}
