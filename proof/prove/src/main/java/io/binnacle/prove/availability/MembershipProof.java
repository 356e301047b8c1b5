package io.binnacle.prove.availability;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.cluster.HistoryClients;
import io.binnacle.prove.cluster.Membership;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Adds, moves and removes members under continuous writes. The cluster grows from one member to five, including a
 * learner; leadership is transferred and leaders are removed; a dead member is replaced; and the cluster shrinks back
 * to one. Then quorum is lost, and a lone survivor is turned into a new cluster. No acknowledged write may be lost, the
 * history must be linearizable, and all members must have the same keys. All changes use the real {@code etcdctl}. Not
 * thread-safe; single use.
 */
public final class MembershipProof {
    private static final int PLACES = 5;
    private static final Drill.Writers WRITERS =
            new Drill.Writers(2, Duration.ofSeconds(1), 30, Duration.ofSeconds(40));
    /**
     * The error for a put sent to a leader that is transferring leadership or has been removed. etcd's clients see it
     * too.
     */
    private static final String DROPPED = "2: raft proposal dropped";
    /** What real etcd may answer while it stops because it was removed. Our members must not. */
    private static final String STOPPED = "2: raft: stopped";

    private static final String LEARNER = "etcdserver: rpc not supported for learner";
    private static final Duration RECORDER_PACE = Duration.ofMillis(50);
    private final ServerCommand server;
    private final Drill drill;
    private final Cluster cluster;
    private final Membership members;

    private MembershipProof(ServerCommand server, RealEtcd tools, Drill drill) {
        this.server = server;
        this.drill = drill;
        this.cluster = drill.cluster;
        this.members = new Membership(cluster, tools);
    }

    /** Runs the proof in an empty directory. Returns a description of the failure, or empty on success. */
    public static Optional<String> run(ServerCommand server, RealEtcd tools, Path directory)
            throws StartFailure, IOException {
        Cluster cluster = Cluster.foundOne(directory, server, PLACES, List.of());
        HistoryClients recorders = HistoryClients.light(cluster, RECORDER_PACE, System.nanoTime());
        return Drill.run(cluster, recorders, drill -> new MembershipProof(server, tools, drill).play());
    }

    private void play() throws StartFailure, IOException {
        drill.startWriters(WRITERS);
        drill.awaitPutsAfter("founded");
        drill.recorders.expectRefusal(LEARNER, true);
        grow();
        drill.recorders.expectRefusal(LEARNER, false);
        move();
        replaceTheDead();
        settle();
        drill.startWriters(WRITERS);
        removeTheLeader();
        shrink();
        settle();
        loseTheQuorum();
        drill.checkHistory();
        forceNewCluster();
    }

    private void grow() throws StartFailure {
        for (int joining = 1; joining <= 2; joining++) {
            cluster.join(joining, server, members.add(0, joining, false));
            drill.awaitPutsAfter("m" + joining + " joined");
        }
        cluster.join(3, server, members.add(0, 3, true));
        int follower = another(cluster.awaitLeader());
        expectRefusedByLearner();
        members.promote(follower, 3);
        drill.awaitPutsAfter("learner m3 joined and was promoted through follower m" + follower);
        cluster.join(4, server, members.add(3, 4, false));
        drill.awaitPutsAfter("m4 joined through m3");
        if (members.list(4).size() != PLACES) drill.fail("expected five members: " + members.list(4));
    }

    private void expectRefusedByLearner() {
        ToolRun put = members.ctl(3, "put", "x", "y");
        if (put.exit() == 0 || !put.stderr().contains(LEARNER)) drill.fail("a learner accepted a put: " + put);
    }

    private void move() throws StartFailure {
        int leader = cluster.awaitLeader();
        int next = another(leader);
        members.moveLeader(leader, next);
        if (cluster.awaitLeader() != next) {
            drill.fail("the leadership went to m" + cluster.awaitLeader() + ", not m" + next);
        }
        drill.awaitPutsAfter("leadership moved from m" + leader + " to m" + next);

        cluster.stop(leader);
        cluster.move(leader);
        members.update(next, leader, cluster.peerUrl(leader));
        cluster.start(leader, server);
        drill.awaitPutsAfter("m" + leader + " moved to another peer URL");
    }

    private void replaceTheDead() throws StartFailure, IOException {
        int leader = cluster.awaitLeader();
        int dead = another(leader);
        cluster.kill(dead);
        drill.awaitPutsAfter("m" + dead + " killed");
        members.remove(leader, dead);
        cluster.wipe(dead);
        cluster.join(dead, server, members.add(leader, dead, false));
        drill.awaitPutsAfter("m" + dead + " replaced");
    }

    private void removeTheLeader() throws IOException {
        int leader = cluster.awaitLeader();
        members.remove(another(leader), leader);
        ended(leader);
        drill.awaitPutsAfter("leader m" + leader + " removed");
    }

    private void shrink() throws IOException {
        for (int left = PLACES - 1; left > 1; left--) {
            int leader = cluster.awaitLeader();
            int leaving = another(leader);
            members.remove(leader, leaving);
            ended(leaving);
            drill.awaitPutsAfter("m" + leaving + " removed");
        }
        if (members.list(cluster.awaitLeader()).size() != 1) {
            drill.fail("expected one member: " + members.list(cluster.awaitLeader()));
        }
    }

    private void ended(int member) throws IOException {
        int exit = cluster.awaitEnd(member);
        if (exit != 0) drill.fail("m" + member + " was removed and exited with " + exit);
        cluster.wipe(member);
    }

    /**
     * Two of three members die: nothing is acknowledged, but stale reads work. When one returns, the cluster recovers.
     */
    private void loseTheQuorum() throws StartFailure {
        int survivor = cluster.awaitLeader();
        List<Integer> others = new ArrayList<>();
        for (int member = 0; others.size() < 2; member++) {
            if (member != survivor) {
                cluster.join(member, server, members.add(survivor, member, false));
                others.add(member);
            }
        }
        members.ctl(survivor, "put", "before", "loss").output();
        others.forEach(cluster::kill);
        // The server knows the client's deadline, so either of them may notice first that it has passed.
        expect(
                "a put without a quorum",
                members.ctl(survivor, "--command-timeout=3s", "put", "x", "y"),
                "context deadline exceeded|etcdserver: request timed out");
        expect(
                "a change without a quorum",
                members.ctl(survivor, "--command-timeout=3s", "member", "remove", Long.toHexString(1)),
                "");
        String stale = members.ctl(survivor, "get", "before", "--consistency=s", "--print-value-only")
                .output();
        if (!stale.equals("loss\n")) drill.fail("a stale read without a quorum: " + stale);
        drill.note("quorum lost");
        cluster.start(others.getFirst(), server);
        cluster.awaitLeader();
        members.ctl(survivor, "put", "after", "loss").output();
        cluster.start(others.getLast(), server);
        cluster.awaitLeader();
        cluster.requireEqualHashes();
        drill.note("quorum found again");
    }

    private void expect(String what, ToolRun run, String errorPattern) {
        boolean isNamed = Pattern.compile(errorPattern).matcher(run.stderr()).find();
        if (run.exit() == 0 || !isNamed) drill.fail(what + ": " + run);
    }

    /**
     * All members but one are lost permanently. The survivor continues as a single-member cluster, keeping its data and
     * ids.
     */
    private void forceNewCluster() throws StartFailure {
        int survivor = cluster.awaitLeader();
        JsonNode before = members.list(survivor).stream()
                .filter(node -> node.path("name").asText().equals("m" + survivor))
                .findFirst()
                .orElseThrow();
        cluster.running().forEach(cluster::kill);
        cluster.start(survivor, server, "--force-new-cluster=true");
        List<JsonNode> after = members.list(survivor);
        if (!after.equals(List.of(before))) drill.fail("after --force-new-cluster: " + after + ", before " + before);
        String value =
                members.ctl(survivor, "get", "after", "--print-value-only").output();
        if (!value.equals("loss\n")) drill.fail("after --force-new-cluster: " + value);
        members.ctl(survivor, "put", "alone", "again").output();
        cluster.stop(survivor);
        cluster.start(survivor, server);
        members.ctl(survivor, "get", "alone").output();
        drill.note("m" + survivor + " made a cluster of its own");
    }

    /** A running member other than the given one. */
    private int another(int but) {
        for (int member = 0; member < cluster.size(); member++) {
            if (member != but && cluster.runs(member)) return member;
        }
        throw new IllegalStateException("m" + but + " is alone");
    }

    private void settle() {
        drill.writers().stop();
        cluster.awaitLeader();
        cluster.requireEqualHashes();
        drill.checkWrites(server.isEtcd() ? List.of(DROPPED, STOPPED) : List.of(DROPPED));
    }
}
