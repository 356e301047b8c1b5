package io.binnacle.member.safety.autopilot.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.replication.startup.DataOwner;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.safety.autopilot.membership.PlacementRules.Restore;
import io.binnacle.member.safety.autopilot.membership.PodReport.Holds;
import io.binnacle.member.state.actions.Traits;
import io.binnacle.member.state.config.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The first pod of a row decides. Unless the row says otherwise, a pod is empty and {@code replicas} includes all.
 * {@code wants} is the restore that is set, and {@code has} the one that a pod's data has been through.
 */
class PlacementRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # pods                                 | decision
        0                                      | founds
        0, 1, 2                                | founds
        1, 0, 2                                | etcd-0 has not founded the cluster yet
        0 unread                               | it cannot read the StatefulSet
        1 replicas=1, 0 serves                 | leaves this pod out
        0, 1, 2 silent                         | etcd-2 does not answer
        0, 1, 2 member                         | etcd-2 has data, but no leader
        0, 1, 2 old                            | etcd-2 has data, and waits too
        0 replicas=1 saw=2, 2 silent           | etcd-2 had data. Scale up to 3
        0 old, 1, 2                            | no other pod has data: restore from a backup
        0 UNFINISHED                           | a restore is unfinished here
        0, 1 silent, 2 serves                  | joins
        2 old, 0 serves, 1                     | joins
        0 forbidden, 1, 2                      | founding is forbidden
        0 forbidden, 1 serves                  | joins
        0 saw=2, 1, 2                          | the cluster had data
        2 old displaced, 0 silent, 1           | its evidence
        2 old displaced, 0 serves, 1           | joins
        2 old displaced, 0 serves cluster=2, 1 | its evidence
        """)
    void aPodJoinsAClusterThatServesAndFoundsOneOnlyIfAllAreEmpty(String pods, String decision) {
        assertThat(decide(pods)).contains(decision);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # pods                                             | decision
        0 wants=a restored has=a, 1 old, 2                 | starts restored
        0 wants=a restored has=a, 1 silent                 | etcd-1 does not answer
        0 wants=a restored has=a, 1 serves                 | etcd-1 runs without the restore a
        0 wants=a restored has=a, 1 old has=a              | etcd-1 has data of the same restore
        0 wants=a restored has=a OVERTAKEN                 | those writes would be lost
        0 wants=a restored has=a OVERTAKEN, 1 serves has=a | joins
        1 wants=a old, 0 restored has=a                    | etcd-0 has data, and waits too
        1 wants=a old, 0 serves has=a                      | joins
        0 wants=a, 1 old                                   | no pod has the data of the restore a
        0 wants=a restored has=a forbidden                 | starts restored
        0 wants=a restored has=a, 1 silent                 | delete its claim
        1 old displaced, 0 serves cluster=2 has=a          | joins
        """)
    void restoredDataStartsOnlyWhileAllOtherPodsWaitForIt(String pods, String decision) {
        assertThat(decide(pods)).contains(decision);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # own volume | the pod whose cluster admits it | redundant
        1            | 0 serves                        | true
        1 old        | 0 serves removed=1              | true
        1 old        | 0 serves removed=2              | false
        1 old        | 0 serves removed=1 cluster=2    | false
        1 old        | 0 serves removed=1 has=a        | false
        1 old has=a  | 0 serves removed=1 has=a        | true
        """)
    void oldDataIsRedundantOnlyIfTheSameClusterHasRemovedItsMember(String own, String other, boolean redundant) {
        assertThat(rules(new Traits(own)).isRedundantBeside(report(new Traits(other))))
                .isEqualTo(redundant);
    }

    private static String decide(String cell) {
        List<Traits> pods = Traits.list(cell);
        Traits own = pods.getFirst();
        PodSurvey survey = new PodSurvey(new TreeMap<>(), new TreeMap<>());
        for (Traits other : pods.subList(1, pods.size())) {
            if (other.has("silent")) {
                survey.silent().put(other.number(), "no such host");
            } else {
                survey.reports().put(other.number(), report(other));
            }
        }
        Scale scale = own.has("unread")
                ? Scale.Unknown.UNREAD
                : new Scale.Known(own.value("replicas", pods.size()), pods.size());
        return switch (rules(own).decide(scale, survey)) {
            case PlacementRules.Found() -> "founds";
            case PlacementRules.Join unused -> "joins";
            case PlacementRules.StartRestored() -> "starts restored";
            case PlacementRules.Wait(String reason) -> reason;
        };
    }

    private static PlacementRules rules(Traits own) {
        return new PlacementRules(
                new Pod("etcd", own.number(), url(own), own.text("wants").orElse(""), !own.has("forbidden")),
                report(own),
                loss(own),
                own.has("saw") ? Set.of(own.value("saw", 0)) : Set.of(),
                Stream.of(Restore.values())
                        .filter(each -> own.has(each.name()))
                        .findAny()
                        .orElse(Restore.SOUND),
                Path.of("/data"));
    }

    private static Loss loss(Traits pod) {
        return new Loss(
                OptionalLong.of(1),
                holds(pod) == Holds.NOTHING ? new DataOwner.None() : new DataOwner.Known(pod.number()),
                List.of(),
                "its evidence",
                pod.has("displaced"),
                false);
    }

    private static PodReport report(Traits pod) {
        return new PodReport(
                url(pod),
                holds(pod),
                pod.text("has").stream().toList(),
                holds(pod) == Holds.MEMBER ? OptionalLong.of(pod.value("cluster", 1)) : OptionalLong.empty(),
                pod.has("removed") ? Set.of((long) pod.value("removed", 0)) : Set.of(),
                pod.has("serves") ? List.of(url(pod)) : List.of(),
                PodReport.Stop.NONE);
    }

    private static Holds holds(Traits pod) {
        if (pod.has("serves") || pod.has("member")) return Holds.MEMBER;
        if (pod.has("restored")) return Holds.RESTORED_DATA;
        return pod.has("old") ? Holds.OLD_DATA : Holds.NOTHING;
    }

    private static String url(Traits pod) {
        return "http://etcd-" + pod.number() + ".peers:2380";
    }
}
