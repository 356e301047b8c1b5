package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.io.DataPart;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.safety.autopilot.membership.PodReport.Holds;
import io.binnacle.member.state.config.Pod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a pod without a member knows, and the pure decision that follows from it.
 *
 * <ol>
 *   <li>If another pod serves, it joins that cluster.
 *   <li>Otherwise an empty ordinal 0 founds a cluster, if every other pod has answered that it is empty too, none was
 *       ever seen with data, and founding is not forbidden.
 *   <li>A pod with restored data starts on it, if every other pod has answered that it waits for that restore.
 *   <li>In all other cases it waits, and says for what.
 * </ol>
 *
 * @param own what it tells the others
 * @param holders the ordinals that it has seen with data
 */
record PlacementRules(Pod pod, PodReport own, Loss loss, Set<Integer> holders, Restore restore, Path dataDir) {

    /** What is wrong with a restore on the pod's volume. */
    enum Restore {
        /** Nothing, or there is none. */
        SOUND,
        /** It was interrupted. */
        UNFINISHED,
        /** The cluster has been seen ahead of the restored data. */
        OVERTAKEN
    }

    /** What the pod does next. */
    sealed interface Decision {}

    /** It asks the leader that one of these pods names. */
    record Join(List<PodReport> serving) implements Decision {}

    record Found() implements Decision {}

    record StartRestored() implements Decision {}

    record Wait(String reason) implements Decision {}

    Decision decide(Scale scale, PodSurvey survey) {
        return switch (scale) {
            case Scale.Unknown(String why) ->
                new Wait("it cannot read the StatefulSet " + pod.statefulSet() + ": " + why);
            case Scale.Known known when known.includes(pod.ordinal()) -> asReplica(known, survey);
            case Scale.Known known -> new Wait("replicas is " + known.replicas() + ", which leaves this pod out");
        };
    }

    /** Whether another pod's cluster surely has all that this volume holds, since it has itself removed that member. */
    boolean isRedundantBeside(PodReport serving) {
        if (own.holds() == Holds.NOTHING) return true;
        return serving.clusterId().equals(loss.clusterId())
                && serving.restores().equals(own.restores()) // a restore from a member keeps the cluster's id
                && loss.owner().isAmong(serving.removed());
    }

    private Decision asReplica(Scale.Known scale, PodSurvey survey) {
        List<PodReport> serving = survey.reports().values().stream()
                .filter(each -> each.serves() && mayJoin(each))
                .toList();
        if (!serving.isEmpty()) return new Join(serving);
        if (loss.displaced()) return new Wait(loss.evidence());
        List<String> objections = objections(scale, survey);
        return objections.isEmpty() ? unopposed() : new Wait(String.join("; ", objections));
    }

    /** Sound data gives way only to its own cluster, or to a later restore. */
    private boolean mayJoin(PodReport other) {
        if (!pod.accepts(other.restores())) return false;
        return !loss.displaced()
                || other.clusterId().equals(loss.clusterId())
                || PodReport.follows(other.restores(), own.restores());
    }

    /** Why this pod must not begin a cluster, although no other serves. */
    private List<String> objections(Scale.Known scale, PodSurvey survey) {
        List<String> all = new ArrayList<>();
        if (restore == Restore.OVERTAKEN) {
            all.add("the cluster is ahead of the restored data, and those writes would be lost."
                    + " To go on, start the other pods without the restore. Or scale to 0 and restore under a new id");
        }
        survey.silent().forEach((other, why) -> all.add(pod.name(other) + " does not answer (" + why + ")"));
        survey.reports()
                .forEach((other, report) -> objection(report).ifPresent(why -> all.add(pod.name(other) + " " + why)));
        holders.stream()
                .max(Comparator.naturalOrder())
                .filter(last -> scale.excludes(last) && survey.silent().containsKey(last))
                .ifPresent(last -> all.add(pod.name(last) + " had data. Scale up to " + (last + 1)));
        if (survey.silent().isEmpty()) return all;
        if (scale.ready() > 0) {
            all.add("if the ready pods differ from this one in TLS: " + Remedy.CHANGE_PEER_TLS);
        } else if (own.holds() == Holds.RESTORED_DATA) {
            all.add("if a pod's volume is out of reach for good, delete its claim and the pod");
        }
        return all;
    }

    /** Why another pod, which does not serve, keeps this one from beginning a cluster. */
    private Optional<String> objection(PodReport other) {
        boolean superseded = !pod.accepts(other.restores());
        return switch (other.holds()) {
            case NOTHING -> Optional.empty();
            case MEMBER ->
                Optional.of(
                        superseded
                                ? "runs without the restore " + pod.restoreId() + ": scale to 0, and then up again"
                                : "has data, but no leader. If the quorum is lost for good, restore from it or from a"
                                        + " backup");
            case OLD_DATA, RESTORED_DATA ->
                superseded
                        ? Optional.empty()
                        : Optional.of(
                                own.holds() == Holds.RESTORED_DATA
                                        ? "has data of the same restore: scale to 0, and restore under a new id"
                                        : "has data, and waits too");
        };
    }

    /** Decides once no other pod has a claim to the cluster. */
    private Decision unopposed() {
        if (own.holds() == Holds.RESTORED_DATA) return new StartRestored();
        if (!pod.accepts(own.restores())) {
            return new Wait("no pod has the data of the restore " + pod.restoreId() + ": see the init containers' logs."
                    + " If there are none, set its moment again, or remove the id");
        }
        if (own.holds() != Holds.NOTHING)
            return new Wait(loss.evidence() + ", and no other pod has data: restore from a backup");
        if (pod.ordinal() != 0)
            return new Wait("all pods are empty, and " + pod.name(0) + " has not founded the cluster yet");
        if (restore == Restore.UNFINISHED) {
            return new Wait("a restore is unfinished here: set it again. To begin empty instead, run: "
                    + DataPart.RESTORE_WORK.command(dataDir));
        }
        if (!pod.mayFound()) {
            return new Wait("all pods are empty, and founding is forbidden: scale up to the volumes that have data, or"
                    + " restore from a backup. To begin empty instead, turn off --forbid-founding, or see"
                    + " the init container's log");
        }
        if (!holders.isEmpty()) {
            return new Wait(
                    "all pods are empty, but the cluster had data: restore from a backup. To begin empty instead,"
                            + " delete this pod and its volume");
        }
        return new Found();
    }
}
