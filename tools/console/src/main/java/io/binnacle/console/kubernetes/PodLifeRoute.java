package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.ObjectContract;
import io.binnacle.console.source.Change;
import io.binnacle.console.source.ChangeReader;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Metadata;
import io.binnacle.kubernetes.Node;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What happened to a pod up to a moment, with its events and its owners. */
public record PodLifeRoute(Source source) {
    private static final int CHANGES_MAX = 500;
    private static final int STEPS_MAX = 2000;

    private record Happening(Change change, PodStep step) {
        /** After a compaction, the oldest value tells of a creation that came before it. */
        long revision() {
            return step.type() == ObjectContract.StepType.CREATED
                    ? change.pair().createRevision()
                    : change.revision();
        }
    }

    /** Takes {@code key} and {@code at}. */
    public ObjectContract.Life answer(Query query) throws IOException {
        Bytes key = query.key("key");
        KubernetesKey parts = source.decoder().key(key);
        if (parts == null || !parts.kind().equals("pods")) throw Problem.invalid("only a pod's key has a timeline");
        long at = source.revision(query.text("at"));
        List<Change> history = new ChangeReader(source).history(key, at, CHANGES_MAX);
        KeyValue newest = history.stream()
                .filter(change -> !change.deleted())
                .findFirst()
                .orElseThrow(() -> Problem.missing("no pod with this key is known up to revision " + at))
                .pair();
        Decoded pod = source.decoder().decode(newest);
        Metadata metadata = pod.metadata();
        if (metadata == null) throw Problem.invalid(("the value is no readable pod. " + pod.note()).strip());

        List<Happening> life = ownSteps(history.reversed(), newest.createRevision());
        for (Change change : events(parts, newest.createRevision(), at)) {
            Node event = source.decoder().decode(change.pair()).tree();
            if (event.get("involvedObject", "uid").text().equals(metadata.uid())) {
                life.add(new Happening(change, PodStep.of(event)));
            }
        }
        life.sort(Comparator.comparingLong(Happening::revision));

        List<ObjectContract.Step> steps = new ArrayList<>();
        for (Happening one : life)
            steps.add(describe(one, steps.isEmpty() ? null : steps.getLast().time()));
        return new ObjectContract.Life(
                key,
                metadata.uid(),
                new Owners(source, newest.modRevision(), at).of(metadata),
                steps,
                others(
                        newest,
                        at < source.last()
                                ? new ChangeReader(source).history(key, source.last(), CHANGES_MAX)
                                : history));
    }

    /** The time is that of the change if somebody saw it, else what the object states, else an estimate. */
    private ObjectContract.Step describe(Happening happening, @Nullable Instant previous) {
        PodStep step = happening.step();
        Instant time = happening.revision() == happening.change().revision()
                ? happening.change().time()
                : null;
        if (time == null) time = step.stated();
        Instant estimate = time == null ? source.time(happening.revision()) : null;
        if (estimate != null && previous != null && estimate.isBefore(previous)) estimate = previous;
        return new ObjectContract.Step(
                happening.revision(),
                time == null ? estimate : time,
                estimate != null,
                step.type(),
                step.title(),
                step.detail(),
                step.warning(),
                happening.change().key());
    }

    /** Keeps the latest steps, if there are too many. */
    private List<Happening> ownSteps(List<Change> oldestFirst, long created) {
        List<Happening> life = new ArrayList<>();
        Node before = new Node.Null();
        for (Change change : oldestFirst) {
            if (change.revision() < created) continue;
            Node after = change.deleted()
                    ? before
                    : source.decoder().decode(change.pair()).tree();
            for (PodStep step : change.deleted() ? List.of(PodStep.deleted()) : PodStep.between(before, after)) {
                life.add(new Happening(change, step));
            }
            life.subList(0, Math.max(0, life.size() - STEPS_MAX)).clear();
            if (after.exists()) before = after;
        }
        return life;
    }

    /** An event's name begins with its object's. Events outlive the history, so old ones are read from the moment. */
    private List<Change> events(KubernetesKey pod, long first, long last) throws IOException {
        Bytes prefix = new KubernetesKey(pod.prefix(), "events", pod.namespace(), pod.name() + ".").bytes();
        List<Change> events = new ArrayList<>(
                new ChangeReader(source).changes(key -> key.startsWith(prefix), first, last, CHANGES_MAX));
        events.removeIf(Change::deleted);
        long edited = source.firstEdited();
        if (edited <= first) return events;
        try (OrderedPairs pairs = source.at(last).pairs(Keys.under(prefix), _ -> true)) {
            for (KeyValue pair; events.size() < CHANGES_MAX && (pair = pairs.next()) != null; ) {
                if (pair.modRevision() < edited) events.add(new Change(ChangeLogEntry.Kind.UPDATED, pair, null));
            }
        }
        return events;
    }

    private List<ObjectContract.OtherPod> others(KeyValue own, List<Change> newestFirst) {
        Map<Long, Change> lastPuts = new TreeMap<>();
        for (Change change : newestFirst) {
            if (!change.deleted()) lastPuts.putIfAbsent(change.pair().createRevision(), change);
        }
        lastPuts.remove(own.createRevision());
        List<ObjectContract.OtherPod> others = new ArrayList<>();
        for (Change put : lastPuts.values()) {
            String uid = source.decoder()
                    .decode(put.pair())
                    .tree()
                    .get("metadata", "uid")
                    .text();
            int newer = newestFirst.indexOf(put) - 1;
            long end = newer >= 0 && newestFirst.get(newer).deleted()
                    ? newestFirst.get(newer).revision()
                    : put.revision();
            others.add(new ObjectContract.OtherPod(uid, end));
        }
        return others;
    }
}
