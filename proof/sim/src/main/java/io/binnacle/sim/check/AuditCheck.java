package io.binnacle.sim.check;

import com.google.protobuf.ByteString;
import io.binnacle.api.audit.AuditHistory;
import io.binnacle.api.audit.AuditSearch;
import io.binnacle.api.audit.KeyChange;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Gives each process an audit log with a small queue, whose output stalls and fails. Each change must then be in the
 * joined logs exactly once, or in a gap that they declare. The same must hold for each host's log alone.
 */
public final class AuditCheck {
    private static final long DRAIN_NANOS_MAX = 200_000_000;
    private static final long STALL_NANOS_MAX = 5_000_000_000L;
    private static final int QUEUE_BYTES = 64 << 10;
    private static final int BATCH_BYTES = 4 << 10;
    private static final int KEYS_SEARCHED = 3;

    /** A revision was made by an entry above {@code after}, up to {@code last}. */
    private record Entries(long after, long last) {}

    private final World world;
    private final SplittableRandom random;
    private final Map<Host, AuditLog> logs = new HashMap<>();
    private final Map<Integer, List<String>> files = new TreeMap<>();
    private final Map<Host, Long> applied = new HashMap<>();
    private final Map<Long, Entries> origins = new HashMap<>();

    public AuditCheck(World world) {
        this.world = world;
        this.random = world.stream("audit");
    }

    /** The log of a host's next process. What the last one had not written is lost. */
    public AuditLog open(Host host) {
        AuditLog log = new AuditLog(new AuditLog.Scope(Set.of(), false), random.nextLong(), host.clock(), QUEUE_BYTES);
        if (logs.put(host, log) == null) drain(host);
        applied.remove(host);
        return log;
    }

    private void drain(Host host) {
        world.after(random.nextLong(random.nextInt(50) == 0 ? STALL_NANOS_MAX : DRAIN_NANOS_MAX), () -> drain(host));
        List<String> file = files.computeIfAbsent(host.number(), _ -> new ArrayList<>());
        try {
            boolean more = host.isUp();
            while (more) more = Check.present(logs.get(host)).drain(lines -> write(file, lines), BATCH_BYTES);
        } catch (IOException full) {
            world.note("the audit log of host " + host.number() + " is full");
        }
    }

    private void write(List<String> file, byte[] lines) throws IOException {
        int length = random.nextInt(30) == 0 ? random.nextInt(lines.length) : lines.length;
        new String(lines, 0, length, StandardCharsets.US_ASCII).lines().forEach(file::add);
        if (length < lines.length) throw new IOException("no space left");
    }

    /** Learns which entries can have made these revisions. */
    public void changed(Life life, List<EventBatch> batches) {
        long last = life.member().published().appliedIndex();
        long after = applied.getOrDefault(life.host(), 0L);
        applied.put(life.host(), last);
        for (int at = 0; at < batches.size(); at++) {
            origins.merge(
                    batches.get(at).revision(),
                    new Entries(after + at, last - (batches.size() - 1 - at)),
                    (one, other) ->
                            new Entries(Math.max(one.after(), other.after()), Math.min(one.last(), other.last())));
        }
    }

    /** Compares the logs with the history that the clients have seen, which has every acknowledged change. */
    public void judge(KvHistory history) {
        List<String> joined = files.values().stream().flatMap(List::stream).toList();
        for (List<String> file : files.values()) judge(history, file);
        if (judge(history, joined) == 0) throw new Violation("audit", "no change is recorded");
    }

    private int judge(KvHistory history, List<String> lines) {
        Set<Long> recorded = revisions(lines);
        for (int round = 0; round < KEYS_SEARCHED; round++) {
            ByteString key = history.changes(random.nextLong(2, history.revision() + 1))
                    .getLast()
                    .getKv()
                    .getKey();
            AuditSearch search = new AuditSearch(Bytes.of(key.toByteArray()));
            lines.forEach(search::add);
            judge(history, recorded, key, search.histories());
        }
        world.note("audit: " + recorded.size() + " of " + (history.revision() - 1) + " revisions are recorded");
        return recorded.size();
    }

    private void judge(KvHistory history, Set<Long> recorded, ByteString key, List<AuditHistory> found) {
        Map<Long, Long> shown = found.stream()
                .flatMap(each -> each.changes().stream())
                .collect(Collectors.groupingBy(KeyChange::revision, Collectors.counting()));
        for (long revision = 2; revision <= history.revision(); revision++) {
            Entries origin = Check.present(origins.get(revision));
            if (!recorded.contains(revision)) {
                if (found.stream().noneMatch(each -> accountsFor(each, origin))) continue;
                throw new Violation("audit", "revision " + revision + " has no record, and is in no gap");
            }
            boolean changed = history.changes(revision).stream()
                    .anyMatch(event -> event.getKv().getKey().equals(key));
            long times = shown.getOrDefault(revision, 0L);
            if (changed && times != 1)
                throw new Violation("audit", "revision " + revision + " is shown " + times + " times");
        }
    }

    private static boolean accountsFor(AuditHistory log, Entries entries) {
        return log.extent().after() <= entries.after()
                && entries.last() <= log.extent().last()
                && log.gaps().stream().noneMatch(gap -> gap.after() < entries.last() && entries.after() < gap.last());
    }

    private static Set<Long> revisions(List<String> lines) {
        Pattern whole = Pattern.compile("\"revision\":(\\d+),.*\"run\":\"\\w+\"}$");
        return lines.stream()
                .map(whole::matcher)
                .filter(Matcher::find)
                .map(found -> Long.valueOf(found.group(1)))
                .collect(Collectors.toSet());
    }
}
