package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.member.replication.cluster.Countdown;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.state.config.Pod;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What some pods have answered, by ordinal.
 *
 * @param silent why each of the others has not
 */
record PodSurvey(Map<Integer, PodReport> reports, Map<Integer, String> silent) {

    /** Asks those pods, except the asker itself. Calls back once, on any thread. */
    static void take(PeerCalls calls, Pod asker, IntStream ordinals, Consumer<PodSurvey> then) {
        int[] others =
                ordinals.filter(each -> each != asker.ordinal()).distinct().toArray();
        PodSurvey survey = new PodSurvey(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        Countdown all = new Countdown(others.length, () -> then.accept(survey));
        for (int other : others) {
            PodReport.ask(
                    calls,
                    asker.peerUrl(other),
                    report -> {
                        survey.reports.put(other, report);
                        all.arrived();
                    },
                    why -> {
                        survey.silent.put(other, why);
                        all.arrived();
                    });
        }
    }

    /** How far those pods are that have had their signal. */
    Map<Integer, PodReport.Stop> stops() {
        Map<Integer, PodReport.Stop> stops = new TreeMap<>();
        reports.forEach((other, report) -> {
            if (report.stopping()) stops.put(other, report.stop());
        });
        return stops;
    }
}
