package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.rangeOf;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleListRequest;
import io.binnacle.api.etcdserverpb.AuthStatusRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.base.Seed;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.health.DamagedPage;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.world.Host;
import io.binnacle.wal.WalConfig;
import io.binnacle.wal.WalException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * One bit flips in a member's directory. Every answer is then right or an error, and a member with peers recovers from
 * a damaged database.
 */
@SuppressWarnings("NullAway.Init") // each run starts its own cluster
class FlippedBitTest {

    private static final int KEYS = 12;
    private static final int SNAPSHOT_COUNT = 20;
    private static final int PAGE_BYTES = 4096;
    /** Longer than the rest between two passes of the scrub, and the pass. */
    private static final long SCRUB_NANOS = 700 * SECOND;

    private Script script;
    private Host victim;
    private long compacted;

    @Test
    void everyAnswerIsRightOrAnError() throws IOException {
        Map<String, Integer> outcomes = new TreeMap<>();
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(40, 2000); seed++) {
            boolean alone = seed % 2 == 0;
            boolean running = seed / 2 % 2 == 0;
            String kind = (alone ? "alone, " : "one of three, ") + (running ? "running: " : "stopped: ");
            outcomes.merge(kind + flip(seed, alone, running), 1, Integer::sum);
        }
        System.out.println("flipped bits: " + outcomes);
    }

    private String flip(long seed, boolean alone, boolean running) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        start(seed, alone ? 1 : 3, random);
        List<Object> right = answers().stream().map(Optional::orElseThrow).toList();
        // The other files share their half equally, or the small ones would never be hit.
        List<Path> others = filesInUse(Host.DATA);
        assertThat(others).contains(Host.GUARD).anyMatch(file -> file.toString().endsWith(".snap"));
        Path file = random.nextBoolean() ? Host.DATABASE : others.get(random.nextInt(others.size()));
        long position = file.equals(Host.DATABASE) ? inPages(random) : random.nextInt(usedBytes(file));
        if (!running) victim.kill(false);
        victim.disk().flipBit(file, position, random.nextInt(8));
        if (!running) script.start(victim);
        script.run(random.nextLong(2 * SECOND));

        String where = "seed " + seed + ", byte " + position + " of " + file;
        String kind = file.getFileName().toString().replaceFirst(".*\\.(wal|snap)$", "$1") + " ";
        var _ = compare(right, where);
        script.restart(victim, false); // reads what only a start reads
        if (script.deaths.containsKey(victim)) {
            Throwable death = script.deaths.get(victim);
            boolean named = file.equals(Host.DATABASE)
                    ? alone && DamagedPage.caused(death)
                    : file.startsWith(Host.LOG) && (death instanceof WalException || death instanceof StartError);
            assertThat(named).as("%s: %s", where, death).isTrue();
            return kind + "refused";
        }
        script.until(where + " serves", () -> script.isReady(victim) && !DamagedCluster.isFenced(victim));
        assertThat(compare(right, where)).as("%s: all answers at last", where).isTrue();
        return kind + (DamagedCluster.isReplaced(victim) ? "repaired" : "harmless");
    }

    /** Half of the positions lie where most pages have their header, their elements and their checksum. */
    private long inPages(SplittableRandom random) {
        long pages = script.member(victim).database().backend().sizeBytes() / PAGE_BYTES;
        return random.nextLong(pages) * PAGE_BYTES + random.nextInt(random.nextBoolean() ? 96 : PAGE_BYTES);
    }

    /** All files but the database that hold more than zeros. */
    private List<Path> filesInUse(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String name : victim.disk().list(directory)) {
            Path path = directory.resolve(name);
            if (victim.disk().isDirectory(path)) {
                files.addAll(filesInUse(path));
            } else if (!path.equals(Host.DATABASE) && usedBytes(path) > 0) {
                files.add(path);
            }
        }
        return files;
    }

    /** The length of a file without the preallocated zeros at its end. */
    private int usedBytes(Path file) throws IOException {
        byte[] bytes = victim.image().read(file, Integer.MAX_VALUE).toByteArray();
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) end--;
        return end;
    }

    /** Returns whether every question was answered. */
    private boolean compare(List<Object> right, String where) {
        List<Optional<Object>> answers = answers();
        for (int at = 0; at < right.size(); at++) {
            if (answers.get(at).isEmpty()) continue;
            assertThat(answers.get(at)).as("%s, question %d", where, at).contains(right.get(at));
        }
        return answers.stream().allMatch(Optional::isPresent);
    }

    @Test
    void aSoleMemberServesAllButTheDamagedPageAndNamesItsKeys() throws IOException {
        start(1, 1, new SplittableRandom(1));
        flipValueOf("marked");

        assertThat(script.ask(victim, Rpc.range(), rangeOf("marked", "").build()))
                .isInstanceOfSatisfying(
                        Answer.Failed.class,
                        failed -> assertThat(failed.status().message()).contains("holds the value of \"marked\""));
        assertThat(history()).isEmpty();
        assertThat(script.api.value(victim, "k0")).isEqualTo("last");
        script.put(victim, "other", "v");
        script.run(SECOND);
        assertThat(script.deaths).isEmpty();

        script.restart(victim, false);
        assertThat(DamagedPage.keys(Check.present(StoreDamage.in(Check.present(script.deaths.get(victim))))))
                .anyMatch(key -> key.matches("marked at revision \\d+"));
    }

    @Test
    void aLargeDamagedValueIsNamedBeforeItsResponseBegins() throws IOException {
        start(1, 1, new SplittableRandom(1));
        script.put(victim, "large", "the value of large" + "-".repeat(100_000));
        script.run(5 * SECOND);
        flipValueOf("large");

        assertThat(script.ask(victim, Rpc.range(), rangeOf("large", "").build()))
                .isInstanceOfSatisfying(
                        Answer.Failed.class,
                        failed -> assertThat(failed.status().code()).isEqualTo(Code.DATA_LOSS));
    }

    @Test
    void theScrubFindsWhatNobodyReads() throws IOException {
        start(1, 1, new SplittableRandom(1));
        flipValueOf("marked");

        script.run(SCRUB_NANOS);

        assertThat(script.member(victim).database().backend().damage()).hasMessageContaining("checksum");
        assertThat(script.api.value(victim, "k0")).isEqualTo("last");
    }

    @Test
    void aMemberWithPeersRepairsAPageThatNoComparisonCovers() throws IOException {
        start(1, 3, new SplittableRandom(1));
        for (int role = 0; role < 12; role++) addRole("role" + role + "-".repeat(100)); // too large to be inline
        script.run(SECOND);
        flipAll("role7-");

        script.run(SCRUB_NANOS);

        assertThat(DamagedCluster.isReplaced(victim)).isTrue();
        assertThat(victim.lives()).isOne();
        script.converged();
    }

    private void flipValueOf(String key) throws IOException {
        flipAll("the value of " + key);
    }

    private void flipAll(String text) throws IOException {
        Bytes file = victim.image().read(Host.DATABASE, Integer.MAX_VALUE);
        String all = new String(file.toByteArray(), StandardCharsets.ISO_8859_1);
        for (int at = all.indexOf(text); at >= 0; at = all.indexOf(text, at + 1)) {
            victim.disk().flipBit(Host.DATABASE, at, 0);
        }
    }

    /** Fills a store with history, overflow pages, a lease, a role and a compaction. */
    private void start(long seed, int members, SplittableRandom random) {
        script = new Script(seed, members, SNAPSHOT_COUNT, host -> {
            DamagedCluster.REPAIRING.accept(host);
            host.logConfig = new WalConfig(32 << 10, 4 << 10); // several segments
        });
        Host leader = script.leader();
        addRole("reader");
        script.api.grant(leader, 7, 100_000);
        script.put(leader, "k1", "compacted");
        compacted = script.put(leader, "k1", "leased", 7);
        script.compact(leader, compacted);
        script.put(leader, "marked", "the value of marked");
        for (int put = 0; put < 2 * KEYS; put++) {
            script.put(leader, "k" + put % KEYS, (put + ",").repeat(random.nextInt(put % 8 == 0 ? 3000 : 300)));
        }
        script.api.delete(leader, "k2", "");
        script.put(leader, "k0", "last");
        script.run(5 * SECOND); // the files have it all, guard.json too
        victim = script.hosts.get(random.nextInt(members));
        script.world.corrupt(); // a member that repairs itself refuses with DATA_LOSS
        victim.rottenUntilNanos = Long.MAX_VALUE;
        script.damaged.add(victim);
    }

    private void addRole(String name) {
        script.must(
                script.leader(),
                Rpc.roleAdd(),
                AuthRoleAddRequest.newBuilder().setName(name).build());
    }

    /** Asks the victim for all that it stores. An error gives an empty answer. */
    private List<Optional<Object>> answers() {
        List<Supplier<Optional<Object>>> questions = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            var one = rangeOf("k" + key, "").build();
            questions.add(() -> ask(Rpc.range(), one));
        }
        questions.add(() -> ask(Rpc.range(), rangeOf("a", "z").build()));
        questions.add(() ->
                ask(Rpc.range(), rangeOf("a", "z").setRevision(compacted + KEYS).build()));
        questions.add(() -> ask(Rpc.leaseLeases(), LeaseLeasesRequest.getDefaultInstance()));
        questions.add(() -> ask(Rpc.roleList(), AuthRoleListRequest.getDefaultInstance()));
        questions.add(() -> ask(Rpc.authStatus(), AuthStatusRequest.getDefaultInstance()));
        questions.add(() -> ask(
                Rpc.memberList(),
                MemberListRequest.newBuilder().setLinearizable(true).build()));
        questions.add(() -> ask(Rpc.hashKv(), HashKVRequest.getDefaultInstance()));
        questions.add(this::history);
        questions.add(this::snapshot);
        return questions.stream()
                .map(question -> victim.isUp() ? question.get() : Optional.empty())
                .toList();
    }

    /** The response, with nothing but the revision in its header. */
    private <Q extends Message, T extends Message> Optional<Object> ask(Method<Q, T> method, Q request) {
        if (!(script.ask(victim, method, request) instanceof Answer.Answered<T>(T response))) return Optional.empty();
        FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
        long revision = ((ResponseHeader) response.getField(header)).getRevision();
        return Optional.of(
                List.of(revision, response.toBuilder().clearField(header).build()));
    }

    private Optional<Object> history() {
        if (!victim.isReady()) return Optional.empty();
        WatchCreateRequest all = Watching.since("a", compacted + 1).toBuilder()
                .setRangeEnd(Script.utf8("z"))
                .setPrevKv(true)
                .build();
        Watching watch = script.watch(victim, 2, all);
        script.until(
                "the watch ends or is through",
                () -> watch.end != null || watch.events().size() > 2 * KEYS + 2);
        List<Event> events = watch.events();
        return watch.end == null ? Optional.of(events) : Optional.empty();
    }

    /** {@link Backup} fails the run for a snapshot that has a damaged page. */
    private Optional<Object> snapshot() {
        List<Optional<Object>> result = new ArrayList<>();
        Backup.save(
                script.world,
                victim,
                script.link(3, victim),
                backup -> result.add(Optional.of(backup.hash().getHash())),
                () -> result.add(Optional.empty()));
        script.until("the snapshot ends", () -> !result.isEmpty());
        return result.getFirst();
    }
}
