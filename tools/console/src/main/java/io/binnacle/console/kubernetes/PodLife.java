package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Entry;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.console.source.Change;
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
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What happened to a pod up to a moment, with its events and its owners. */
public record PodLife(Source source) {
    private static final int CHANGES_MAX = 500;
    private static final int STEPS_MAX = 2000;

    private record Happening(Change change, Step step) {
        /** After a compaction, the oldest value tells of a creation that came before it. */
        long revision() {
            return step.type() == Step.Type.CREATED ? change.pair().createRevision() : change.revision();
        }
    }

    /** Takes {@code key} and {@code at}. */
    public String answer(Query query) throws IOException {
        Bytes key = query.key("key");
        KubernetesKey parts = source.decoder().key(key);
        if (parts == null || !parts.kind().equals("pods")) throw Problem.invalid("only a pod's key has a timeline");
        long at = source.revision(query.text("at"));
        List<Change> history = source.history(key, at, CHANGES_MAX);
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
                life.add(new Happening(change, Step.of(event)));
            }
        }
        life.sort(Comparator.comparingLong(Happening::revision));

        JsonWriter json = new JsonWriter(new StringBuilder()).open('{');
        json.field("key", Keys.text(key)).field("uid", metadata.uid());
        new Owners(source, newest.modRevision(), at).write(metadata, json.name("owners"));
        json.name("steps").open('[');
        for (Happening each : life) write(each, json);
        writeOthers(
                newest,
                at < source.last() ? source.history(key, source.last(), CHANGES_MAX) : history,
                json.close(']'));
        return json.close('}').toString();
    }

    /** The time is that of the change if somebody saw it, else what the object states, else an estimate. */
    private void write(Happening happening, JsonWriter json) {
        Step step = happening.step();
        Instant time = happening.revision() == happening.change().revision()
                ? happening.change().time()
                : null;
        if (time == null) time = step.stated();
        json.open('{')
                .field("revision", happening.revision())
                .field("time", time == null ? source.time(happening.revision()) : time)
                .field("type", step.type().name().toLowerCase(Locale.ROOT))
                .field("title", step.title())
                .field("detail", step.detail())
                .field("warning", step.warning())
                .field("key", Keys.text(happening.change().key()))
                .close('}');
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
            for (Step step : change.deleted() ? List.of(Step.deleted()) : Step.between(before, after)) {
                life.add(new Happening(change, step));
            }
            life.subList(0, Math.max(0, life.size() - STEPS_MAX)).clear();
            if (after.exists()) before = after;
        }
        return life;
    }

    /** An event's name begins with its object's. Events outlive the history, so old ones are read from the moment. */
    private List<Change> events(KubernetesKey pod, long first, long last) throws IOException {
        Bytes prefix = source.decoder().key(new KubernetesKey("events", pod.namespace(), pod.name() + "."));
        List<Change> events = new ArrayList<>(source.changes(key -> key.startsWith(prefix), first, last, CHANGES_MAX));
        events.removeIf(Change::deleted);
        long edited = source.firstEdited();
        if (edited <= first) return events;
        try (OrderedPairs pairs = source.at(last).pairs(Keys.under(prefix), _ -> true)) {
            for (KeyValue pair; events.size() < CHANGES_MAX && (pair = pairs.next()) != null; ) {
                if (pair.modRevision() < edited) events.add(new Change(Entry.Kind.UPDATED, pair, null));
            }
        }
        return events;
    }

    private void writeOthers(KeyValue own, List<Change> newestFirst, JsonWriter json) {
        Map<Long, Change> lastPuts = new TreeMap<>();
        for (Change change : newestFirst) {
            if (!change.deleted()) lastPuts.putIfAbsent(change.pair().createRevision(), change);
        }
        lastPuts.remove(own.createRevision());
        json.name("others").open('[');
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
            json.open('{').field("uid", uid).field("revision", end).close('}');
        }
        json.close(']');
    }
}
