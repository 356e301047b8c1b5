package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.source.BackupSource;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.web.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The addresses at which one cluster after another runs. Calls take a little time, in which other threads run. */
final class ModelSite implements BackupSource {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** An idle watch times out late, which spares the simulation most of its turns. */
    private static final long IDLE_NANOS_MIN = TimeUnit.SECONDS.toNanos(20);

    private final String name;
    private final SeededScheduler scheduler;
    private final Random random;
    private final Path temp;

    /** All that decides what a member's file holds. */
    private record Saved(ModelCluster cluster, long revision, long compactRevision, boolean damaged) {}

    private @Nullable Saved saved;

    /** Replacing it ends all connections. */
    ModelCluster cluster;
    /** Whether nothing answers at its addresses. */
    boolean down;

    /** How far its writers' clock is off from that of the others. */
    Duration clockError = Duration.ZERO;

    /** What happens between the call for a snapshot and the state that it shows. */
    Scheduler.Work beforeSnapshot = () -> {};
    /** What happens while a snapshot is on its way. */
    Scheduler.Work duringSnapshot = () -> {};

    ModelSite(String name, ModelCluster cluster, SeededScheduler scheduler, Random random, Path temp) {
        this.name = name;
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.random = random;
        this.temp = temp;
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public List<String> endpoints() {
        return IntStream.range(0, cluster.size).mapToObj(at -> name + at).toList();
    }

    @Override
    public Role role(String url) {
        return url.equals(endpoints().getLast()) ? Role.LEADER : Role.FOLLOWER;
    }

    @Override
    public MemberConnection open(String url) {
        return new Connection(cluster, endpoints().indexOf(url));
    }

    @Override
    public long callNanos() {
        return CALL_NANOS;
    }

    @Override
    public long snapshotNanos() {
        return CALL_NANOS;
    }

    private final class Connection implements MemberConnection {
        private final ModelCluster run;
        private final int member;
        private boolean closed;

        Connection(ModelCluster run, int member) {
            this.run = run;
            this.member = member;
        }

        private void call() throws IOException, InterruptedException {
            scheduler.pass(Duration.ofMillis(random.nextInt(20)));
            if (closed || down || run != cluster) throw new IOException(url() + ": the connection was lost");
        }

        @Override
        public String url() {
            return name + member;
        }

        @Override
        public Head head() throws IOException, InterruptedException {
            call();
            return new Head(run.id, member + 1L, run.revision());
        }

        @Override
        public List<Voter> voters() {
            return IntStream.range(0, run.size)
                    .mapToObj(at -> new Voter(at + 1L, List.of(name + at)))
                    .toList();
        }

        @Override
        public WatchFeed watch(long revision) throws IOException, InterruptedException {
            call();
            return new Watch(run, revision);
        }

        @Override
        public long compactRevision() {
            return run.compactRevision;
        }

        @Override
        public long authState() {
            return run.authState;
        }

        @Override
        public long[] leases() {
            return new long[0];
        }

        @Override
        public long grantedSeconds(long lease) {
            return 0;
        }

        @Override
        public @Nullable LiveHash hash(long revision) throws IOException, InterruptedException {
            call();
            if (run.compactRevision >= revision) return null;
            long compacted = run.compactRevision == 0 ? -1 : run.compactRevision;
            try (Database database = database()) {
                return new LiveHash(
                        revision, compacted, Integer.toUnsignedLong(database.hash(revision, compacted, temp)));
            }
        }

        @Override
        public void snapshot(Sink sink) throws IOException, InterruptedException {
            call();
            beforeSnapshot.run();
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (Database database = database()) {
                database.writeSnapshot(bytes);
            }
            sink.write(ByteBuffer.wrap(bytes.toByteArray()), 0);
            duringSnapshot.run();
            call();
        }

        private Database database() throws IOException {
            Path file = temp.resolve(name + "member.db");
            Saved state = new Saved(run, run.revision(), run.compactRevision, member == run.damaged);
            if (!state.equals(saved)) {
                Files.deleteIfExists(file);
                run.save(member, file);
                saved = state;
            }
            return Database.open(file);
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private final class Watch implements WatchFeed {
        private final ModelCluster run;
        private long next;
        private boolean closed;

        Watch(ModelCluster run, long next) {
            this.run = run;
            this.next = next;
        }

        @Override
        public @Nullable Response next(long nanos) throws IOException, InterruptedException {
            long most = Math.max(nanos, IDLE_NANOS_MIN);
            if (!scheduler.until(() -> ended() || next < run.compactRevision || run.from(next) != null, most)) {
                return null;
            }
            if (ended()) throw new IOException(name + ": the watch ended");
            if (next < run.compactRevision) throw new Compacted(run.compactRevision);
            Map.Entry<Long, List<KeyValue>> entry = Check.present(run.from(next));
            next = entry.getKey() + 1;
            return new Response(
                    entry.getValue().stream()
                            .map(pair -> new Change(false, pair, 0))
                            .toList(),
                    false);
        }

        private boolean ended() {
            return closed || down || run != cluster;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
