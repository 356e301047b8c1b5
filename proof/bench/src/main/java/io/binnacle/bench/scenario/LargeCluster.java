package io.binnacle.bench.scenario;

import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.OpenWatch;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.ProcReading;
import io.binnacle.bench.process.Tool;
import io.binnacle.prove.process.Directories;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Three members whose stores together are larger than memory, under a light load. */
final class LargeCluster implements Scenario {
    private static final String NEW = "bench/large/new/";
    private static final int NEW_KEYS = 1_000;
    private static final int VALUE_BYTES = 2048;
    private static final int PER_SECOND = 100;
    /** At the usual rate, the members' JVMs would need a quarter of an hour to compile the request path. */
    private static final int BURST_PER_SECOND = 500;

    @Override
    public String name() {
        return "large";
    }

    @Override
    public String about() {
        return "three members on one disk, each with 10 GB that are not cached at the start: 244,000 keys of 20 KB,"
                + " written twice. The load is 100 guarded updates of 2 KB and 100 linearizable gets a second, a tenth"
                + " of them on those keys, and a watch on each member. \"Young\" is the first 30 s. The burst is"
                + " three minutes at five times that load, and \"warm\" is 90 s that begin a minute after it."
                + " The compaction deletes the older half. Only Binnacle also has a"
                + " follower wiped and replaced before that, and all members defragmented in turn after it";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        LargeStore store = LargeStore.of(bed, 10, 3.5);
        List<MeasuredServer> empty = bed.cluster(3, List.of(), _ -> LargeStore.roomy(bed.command()));
        empty.forEach(MeasuredServer::close);
        for (MeasuredServer member : empty) store.fill(member);
        List<MeasuredServer> members = new ArrayList<>(MeasuredServer.again(empty));
        try {
            boolean ours = members.getFirst().hasLogged("Binnacle");
            return new Run(bed, store, members, ours, new Figures()).measure();
        } finally {
            members.forEach(MeasuredServer::close);
            for (MeasuredServer member : empty) Directories.delete(member.dataDir()); // the other server needs the room
        }
    }

    private static Request update(String prefix) {
        return Request.guardedUpdate(prefix, VALUE_BYTES);
    }

    private static Request get(String prefix) {
        return Request.get(prefix, false);
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private record Run(Bed bed, LargeStore store, List<MeasuredServer> members, boolean ours, Figures figures) {
        Figures measure() throws IOException, InterruptedException {
            figures.less("start: until all serve s", members.getLast().servingNanos() / 1e9);
            figures.less("start: read from disk GB", readBytes(members) / 1e9);
            Bed.Seeding.of(Request.put(NEW, VALUE_BYTES), NEW_KEYS).fill(members.getFirst());
            phase("young", members, 0, () -> bed.scale().pass(30));
            phase("burst", members, BURST_PER_SECOND, 0, () -> bed.scale().pass(180));
            phase("warm", members, 60, () -> bed.scale().pass(90));
            if (ours) replaceFollower();
            figures.less("compaction: s", phase("compaction", members, 2, () -> store.compact(members)));
            if (!ours) return figures;
            figures.less("defragmentation: s", phase("defragmentation", members, 2, () -> {
                for (MeasuredServer member : members) LargeStore.defragment(member);
            }));
            figures.less(
                    "defragmentation: file GB",
                    ServerState.status(members.getFirst()).getDbSize() / 1e9);
            long revision = ServerState.revision(members.getFirst());
            long hash = ServerState.hash(members.getFirst(), revision);
            for (MeasuredServer member : members.subList(1, members.size())) {
                figures.check(
                        ServerState.revision(member) >= revision && ServerState.hash(member, revision) == hash,
                        "the members' keys differ");
            }
            return figures;
        }

        private void replaceFollower() throws IOException, InterruptedException {
            MeasuredServer wiped = ServerState.member(members, false);
            String id = Long.toHexString(ServerState.status(wiped).getHeader().getMemberId());
            members.remove(wiped);
            wiped.close();
            Directories.delete(wiped.dataDir());
            etcdctl("remove", id);
            etcdctl("add", "wiped", "--peer-urls=" + wiped.peerUrl());
            figures.less(
                    "wiped member: s",
                    phase(
                            "wiped member",
                            List.copyOf(members),
                            2,
                            () -> members.addAll(
                                    MeasuredServer.again(List.of(wiped), "--initial-cluster-state=existing"))));
        }

        private void etcdctl(String... memberCommand) throws IOException, InterruptedException {
            List<String> line = new ArrayList<>(List.of(
                    Bed.program("bin/etcdctl"),
                    "--endpoints=127.0.0.1:" + members.getFirst().clientPort(),
                    "member"));
            line.addAll(List.of(memberCommand));
            Tool.run(line, LargeStore.SECONDS_MAX);
        }

        private double phase(String name, List<MeasuredServer> loaded, int unmeasuredSeconds, Work work)
                throws IOException, InterruptedException {
            return phase(name, loaded, PER_SECOND, unmeasuredSeconds, work);
        }

        /** Loads some members for a while, measures that load during the work, and returns the work's seconds. */
        private double phase(String name, List<MeasuredServer> loaded, int perSecond, int unmeasuredSeconds, Work work)
                throws IOException, InterruptedException {
            List<OpenWatch> watches = new ArrayList<>();
            try (PacedLoop writes = paced(loaded, LargeCluster::update, perSecond, name.hashCode());
                    PacedLoop reads = paced(loaded, LargeCluster::get, perSecond, -name.hashCode())) {
                for (MeasuredServer member : loaded) watches.add(watch(member));
                bed.scale().pass(unmeasuredSeconds);
                long term = ServerState.status(loaded.getFirst()).getRaftTerm();
                long readBefore = readBytes(loaded);
                var _ = writes.phase();
                var _ = reads.phase();
                long began = System.nanoTime();
                work.run();
                double seconds = (System.nanoTime() - began) / 1e9;
                LoadResult written = writes.phase();
                LoadResult read = reads.phase();
                figures.latency(name + ": write ", written);
                figures.latency(name + ": read ", read);
                long failed = written.failed() + read.failed();
                long elections = ServerState.status(loaded.getFirst()).getRaftTerm() - term;
                figures.less(name + ": requests failed", (double) failed);
                figures.less(name + ": elections", (double) elections);
                figures.less(name + ": read from disk GB", (readBytes(loaded) - readBefore) / 1e9);
                figures.less(
                        name + ": anonymous MB a member",
                        ProcReading.sum(loaded).anonymousBytes() / 1e6 / loaded.size());
                figures.check(!ours || failed + elections == 0, name + ": requests failed, or the leader changed");
                return seconds;
            } finally {
                watches.forEach(OpenWatch::close);
            }
        }

        private PacedLoop paced(List<MeasuredServer> loaded, Function<String, Request> kind, int perSecond, long seed) {
            Request onOld = kind.apply(LargeStore.PREFIX);
            Request onNew = kind.apply(NEW);
            SplittableRandom random = new SplittableRandom(seed);
            return new PacedLoop(
                    loaded.stream().map(MeasuredServer::clientPort).toList(),
                    number -> random.nextInt(10) == 0
                            ? onOld.at(random.nextLong(store.keys()))
                            : onNew.at(number % NEW_KEYS),
                    bed.scale().rate(perSecond));
        }

        private static OpenWatch watch(MeasuredServer member) throws IOException, InterruptedException {
            return new OpenWatch(member.clientPort(), Request.watch("bench/large/", true));
        }

        private static long readBytes(List<MeasuredServer> servers) throws IOException {
            long bytes = 0;
            for (MeasuredServer server : servers) bytes += server.diskReadBytes();
            return bytes;
        }
    }
}
