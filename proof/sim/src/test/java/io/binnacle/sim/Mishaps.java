package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/** What operators and machines do to a {@link Site}. Each mishap begins and ends with all hosts serving. */
final class Mishaps {
    /** Members tell each other of their progress every 2 s, and store that within 2 s. */
    private static final int NOTICED_SECONDS = 5;

    enum Kind {
        RESTORE,
        OLD_MEMBER_RETURNS,
        ROLLBACK,
        ROLLBACK_AND_LOSS,
        WIPE,
        REUSED_ADDRESS,
        CLONE,
        FORCED_CLUSTER,
        REPLACEMENTS,
        STALL,
        SLOW_LEADER,
        DEAD_LEADER,
        NEARLY_FULL
    }

    private final Site site;
    private final Script script;
    private final SplittableRandom random;
    private final Path temp;
    /** All hosts, shuffled for each mishap. */
    private final List<Host> order;

    Mishaps(Site site, Path temp) {
        this.site = site;
        this.script = site.script;
        this.random = site.random;
        this.temp = temp;
        this.order = new ArrayList<>(script.hosts);
    }

    void play(Kind kind) throws IOException {
        site.note(kind.toString());
        Collections.shuffle(order, random);
        switch (kind) {
            case RESTORE -> restoreAll();
            case OLD_MEMBER_RETURNS -> oldMemberReturns();
            case ROLLBACK -> rollBack();
            case ROLLBACK_AND_LOSS -> rollBackAndLose();
            case WIPE -> wipe();
            case REUSED_ADDRESS -> reuseAddress();
            case CLONE -> cloneHost();
            case FORCED_CLUSTER -> force();
            case REPLACEMENTS -> {
                for (Host host : order.subList(0, random.nextInt(1, 4))) site.replace(List.of(host));
            }
            case STALL -> stall();
            case SLOW_LEADER -> slowLeader();
            case DEAD_LEADER -> killLeader();
            case NEARLY_FULL -> fill();
        }
        site.expectService(order);
    }

    /** Restores all hosts, at once or in turn beside the old members. */
    private void restoreAll() throws IOException {
        saveThenWriteAccident();
        if (random.nextBoolean()) order.forEach(site::kill);
        for (Host host : order) restore(host);
        expectAccidentGone();
    }

    /** Restores all hosts but one. That boots on its old data, perhaps much later, and is restored in the end. */
    private void oldMemberReturns() throws IOException {
        saveThenWriteAccident();
        order.forEach(site::kill);
        List<Host> restored = script.others(order.getLast());
        for (Host host : restored) restore(host);
        site.expectService(restored);
        for (int left = random.nextInt(150); left > 0; left--) site.put(restored.getFirst());
        site.start(order.getLast());
        site.passWithFaults(10);
        site.expectService(restored);
        restore(order.getLast());
        expectAccidentGone();
    }

    private void saveThenWriteAccident() throws IOException {
        Restores.saveWhileWriting(temp, script);
        long heir = script.member(order.getLast()).id();
        if (random.nextBoolean()) script.member(script.leader()).raft().transferLeadership(heir);
        script.put(order.getFirst(), "accident", "v");
        site.pass(NOTICED_SECONDS * SECOND);
        script.forkHistory();
        if (random.nextInt(3) == 0) script.token = "token" + random.nextInt();
        site.note("restoring with the token " + script.token);
    }

    private void restore(Host host) throws IOException {
        site.wipe(host);
        site.pass(SECOND / 4);
        Restores.restore(temp, host, order.size(), 0, script.token);
        site.start(host, script.hosts, false);
        site.passWithFaults(6);
    }

    private void expectAccidentGone() {
        site.expectService(order);
        for (Host host : order)
            assertThat(script.get(host, "accident").getCount())
                    .as("undone restores")
                    .isZero();
    }

    /** Takes an image of a host's disk, or a copy of its files, and writes until all have stored later progress. */
    private SimDisk image(Host host, boolean copy) {
        site.pass(NOTICED_SECONDS * SECOND / 2); // until the member has written guard.json
        SimDisk image = host.image();
        if (copy) image.renewFiles();
        site.note("m" + host.number() + (copy ? " is copied" : " is imaged"));
        site.write(host, NOTICED_SECONDS);
        return image;
    }

    /**
     * Rolls some or all hosts back to states of different ages. Normally a write is lost only if no disk has it. But a
     * rolled-back majority that starts one by one may go on before the newest data is there, so it may lose more, or
     * need an operator.
     */
    private void rollBack() throws IOException {
        List<Host> victims = List.copyOf(order.subList(0, random.nextInt(1, order.size() + 1)));
        boolean copies = random.nextInt(4) == 0;
        boolean together = random.nextBoolean();
        boolean risky = victims.size() > order.size() / 2 && !together;
        List<Set<String>> held = new ArrayList<>();
        List<SimDisk> images = new ArrayList<>();
        for (Host host : victims) {
            held.add(Set.copyOf(site.requiredKeys));
            images.add(image(host, copies));
        }
        if (risky) site.requiredKeys.retainAll(held.getFirst());
        if (victims.size() == order.size()) site.requiredKeys.retainAll(held.getLast());
        script.forkHistory();
        order.forEach(site::kill);
        for (Host host : victims) host.replaceDisk(images.removeFirst());
        Collections.shuffle(order, random);
        for (Host host : order) {
            site.start(host);
            if (!together) site.passWithFaults(6);
        }
        if (risky) site.expectServiceByCommand(order);
    }

    /** A rolled-back member is needed for a quorum, beside one that has run all along. */
    private void rollBackAndLose() throws IOException {
        Host victim = order.getFirst();
        List<Host> absent = order.subList(order.size() / 2 + 1, order.size());
        SimDisk image = image(victim, random.nextBoolean());
        site.kill(victim);
        absent.forEach(site::kill);
        site.pass(3 * SECOND); // until the leader steps down, or it would make the victim exit for its shorter log
        victim.replaceDisk(image);
        site.start(victim);
        site.expectServiceByCommand(order.subList(0, order.size() / 2 + 1));
        absent.forEach(site::start);
    }

    private void wipe() throws IOException {
        site.write(order.getFirst(), NOTICED_SECONDS);
        site.wipe(order.getFirst());
        script.damaged.add(order.getFirst());
        site.start(order.getFirst());
        site.pass(SECOND);
        site.passWithFaults(10);
        if (site.mode != Mode.FULL) site.expectServiceByCommand(order);
    }

    /** Runs a cluster of one, with its own name and token, at the address of a member that is down. */
    private void reuseAddress() throws IOException {
        Host host = order.getFirst();
        Host stranger = spare(host, "other");
        String token = script.token;
        site.kill(host);
        script.token = "other";
        script.start(stranger, Map.of("other", List.of(Setups.peerUrl(host.number()))), false);
        script.token = token;
        site.passWithFaults(10);
        site.pass(NOTICED_SECONDS * SECOND);
        script.put(stranger, "own", "v");
        stranger.kill(false);
        site.start(host);
    }

    /** Runs an empty machine with a member's flags, while that member is restarted. */
    private void cloneHost() throws IOException {
        Host original = order.getFirst();
        long id = script.member(original).id();
        Host clone = spare(original, "m" + original.number());
        clone.loseAddress();
        script.start(clone, Script.naming(script.hosts), true);
        site.kill(original);
        site.write(order.getLast(), random.nextInt(3, 12));
        site.start(original);
        site.expectService(order);
        assertThat(script.member(original).id()).isEqualTo(id);
        clone.kill(false);
    }

    private Host spare(Host at, String name) throws IOException {
        Host spare = site.newHost(order.size() + 1);
        script.damaged.add(spare);
        script.names.put(spare, name);
        script.addresses.put(spare, Setups.peerUrl(at.number()));
        return spare;
    }

    /** Forces a cluster of one, perhaps beside the old members, and lets it grow again. */
    private void force() throws IOException {
        Host survivor = order.getFirst();
        site.pass(SECOND); // a forced start drops the entries that it does not know to be committed
        script.forkHistory();
        order.forEach(site::kill);
        script.force(survivor);
        site.expectService(List.of(survivor));
        site.kill(survivor);
        if (random.nextBoolean()) script.others(survivor).forEach(site::start);
        site.start(survivor);
        site.passWithFaults(6);
        site.expectService(List.of(survivor));
        script.others(survivor).forEach(site::kill);
        for (int size = 2; size <= order.size(); size++) site.join(order.subList(0, size));
    }

    /** One follower's disk stalls, or all do. A follower that keeps its clients must still renew their lease. */
    private void stall() {
        Host leader = script.leader();
        Host follower = script.follower();
        boolean all = random.nextBoolean();
        long lease = lease(8);
        long end = script.world.now() + random.nextLong(4 * SECOND, 15 * SECOND);
        for (Host host : all ? order : List.of(follower)) {
            Set<Path> stalled = new HashSet<>(); // a simulated thread adds up the delays of one turn
            delaySyncs(host, file -> stalled.add(file) ? end - script.world.now() : 0);
        }
        LeaseKeepAliveRequest renewal =
                LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        while (script.world.now() < end) {
            script.send(follower, "Lease/LeaseKeepAlive", renewal, LeaseKeepAliveResponse.parser(), SECOND);
            site.write(leader, 1);
        }
        if (!all && site.mode != Mode.FULL)
            assertThat(isLeased(leader)).as("the renewed lease lives").isTrue();
    }

    /** Whoever leads has a slow disk for a while, twice, and nobody renews a lease. */
    private void slowLeader() {
        long began = script.world.now();
        lease(20);
        for (int turn = 0; turn < 2; turn++) {
            Host leader = script.leader();
            delaySyncs(leader, _ -> SECOND / 10);
            site.write(leader, 9);
            leader.disk().faults(_ -> null);
        }
        assertThat(isLeased(order.getFirst())).as("the lease lives its time").isTrue();
        site.pass(began + (site.mode == Mode.FULL ? 37 : 22) * SECOND - script.world.now());
        assertThat(isLeased(order.getFirst()))
                .as("the abandoned lease lives on")
                .isFalse();
    }

    private static void delaySyncs(Host host, ToLongFunction<Path> delays) {
        host.disk().faults(operation -> {
            long nanos = operation.kind() == DiskOperation.Kind.SYNC ? delays.applyAsLong(operation.path()) : 0;
            return nanos > 0 ? new DiskFault.Delay(nanos) : null;
        });
    }

    /** The leader dies under writers that wait for the server's own timeout. They must not hold up later ones. */
    private void killLeader() {
        Host leader = script.leader();
        Host through = script.follower();
        lease(60);
        site.write(through, 2);
        site.kill(leader);
        for (int writer = 0; writer < 64; writer++) script.api.sendPut(through, "patient", "", 20 * SECOND);
        script.leader();
        script.run(SECOND / 5);
        assertThat(site.put(through)).as("a put under the new leader").isTrue();
        site.start(leader);
    }

    /** The store lives at 85 to 97% of its quota, through a restart, until the operator deletes and compacts. */
    private void fill() {
        Host host = order.getFirst();
        long wantedBytes = Site.QUOTA_BYTES / 100L * random.nextInt(85, 96);
        PutRequest.Builder put = PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[80_000]));
        for (int key = 0; key < 100 && script.member(host).database().backend().usedBytes() < wantedBytes; key++) {
            PutRequest next = put.setKey(Script.utf8("/large/" + key)).build();
            if (site.mode == Mode.FULL) {
                script.ask(host, "KV/Put", next, PutResponse.parser()); // it may refuse the prefix
            } else {
                script.must(host, "KV/Put", next, PutResponse.parser());
            }
        }
        order.forEach(site::kill);
        order.forEach(site::start);
        site.pass(NOTICED_SECONDS * SECOND);
        site.expectService(order);
        script.put(host, "/large/small", "v");
        script.api.delete(host, "/large/", "/large0");
        script.compact(host, script.put(host, "now", ""));
        for (Host each : order)
            script.must(
                    each,
                    "Maintenance/Defragment",
                    DefragmentRequest.getDefaultInstance(),
                    DefragmentResponse.parser());
    }

    /** Grants a lease, attaches a key, and returns its id. */
    private long lease(int seconds) {
        long id = script.api.grant(script.leader(), 0, seconds);
        script.put(script.leader(), "leased", "v", id);
        return id;
    }

    private boolean isLeased(Host through) {
        return script.get(through, "leased").getCount() > 0;
    }
}
