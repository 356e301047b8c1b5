package io.binnacle.prove.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds, moves and removes members under continuous writes. The cluster grows from one member to five, including a
 * learner; leadership is transferred and leaders are removed; a dead member is replaced; and the cluster shrinks back
 * to one. Then quorum is lost, and a lone survivor is turned into a new cluster. No acknowledged write may be lost, the
 * history must be linearizable, and all members must have the same keys. All changes use the real {@code etcdctl}. Not
 * thread-safe; single use.
 */
public final class MembershipProof {
    private static final int PLACES = 5;
    private static final int WRITERS = 2;
    private static final int PUTS_BETWEEN = 30;
    /**
     * The error for a put sent to a leader that is transferring leadership or has been removed. etcd's clients see it
     * too.
     */
    private static final String DROPPED = "2: raft proposal dropped";
    /** What real etcd may answer while it stops because it was removed. Our members must not. */
    private static final String STOPPED = "2: raft: stopped";

    private static final String LEARNER = "etcdserver: rpc not supported for learner";
    private static final Duration WITNESS_PACE = Duration.ofMillis(50);
    private static final Duration TRY_MAX = Duration.ofSeconds(1);
    private static final Duration PROGRESS_MAX = Duration.ofSeconds(40);

    private final ServerCommand server;
    private final RealEtcd tools;
    private final Path directory;
    private final List<String> steps = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();

    /** {@code directory} must be empty. */
    public MembershipProof(ServerCommand server, RealEtcd tools, Path directory) {
        this.server = server;
        this.tools = tools;
        this.directory = directory;
    }

    /** Runs the proof. Returns a description of the failure, or empty on success. */
    public Optional<String> run() throws StartFailure, IOException {
        try (Cluster cluster = Cluster.foundOne(directory, server, PLACES, List.of());
                Witnesses witnesses = Witnesses.light(cluster, WITNESS_PACE, System.nanoTime())) {
            Membership members = new Membership(cluster, tools);
            try (SteadyWriters writers = new SteadyWriters(cluster.addresses(), WRITERS, TRY_MAX)) {
                progress(writers, "founded");
                witnesses.expectRefusal(LEARNER, true);
                grow(cluster, members, writers);
                witnesses.expectRefusal(LEARNER, false);
                move(cluster, members, writers);
                replaceTheDead(cluster, members, writers);
                settle(cluster, writers, "five members");
            }
            try (SteadyWriters writers = new SteadyWriters(cluster.addresses(), WRITERS, TRY_MAX)) {
                removeTheLeader(cluster, members, writers);
                shrink(cluster, members, writers);
                settle(cluster, writers, "one member");
            }
            loseTheQuorum(cluster, members);
            witnesses.stop();
            witnesses.wrong(cluster).ifPresent(wrong::add);
            forceNewCluster(cluster, members);
            return wrong.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", wrong));
        } catch (IllegalStateException e) {
            return Optional.of("after " + steps + ": " + e.getMessage());
        }
    }

    private void grow(Cluster cluster, Membership members, SteadyWriters writers) throws StartFailure {
        for (int joining = 1; joining <= 2; joining++) {
            cluster.join(joining, server, members.add(0, joining, false));
            progress(writers, "m" + joining + " joined");
        }
        cluster.join(3, server, members.add(0, 3, true));
        int follower = another(cluster, cluster.awaitLeader());
        expectRefusedByLearner(members);
        members.promote(follower, 3);
        progress(writers, "learner m3 joined and was promoted through follower m" + follower);
        cluster.join(4, server, members.add(3, 4, false));
        progress(writers, "m4 joined through m3");
        if (members.list(4).size() != PLACES) wrong.add("expected five members: " + members.list(4));
    }

    private void expectRefusedByLearner(Membership members) {
        ToolRun put = members.ctl(3, "put", "x", "y");
        if (put.exit() == 0 || !put.stderr().contains(LEARNER)) wrong.add("a learner accepted a put: " + put);
    }

    private void move(Cluster cluster, Membership members, SteadyWriters writers) throws StartFailure {
        int leader = cluster.awaitLeader();
        int next = another(cluster, leader);
        members.moveLeader(leader, next);
        if (cluster.awaitLeader() != next) {
            wrong.add("the leadership went to m" + cluster.awaitLeader() + ", not m" + next);
        }
        progress(writers, "leadership moved from m" + leader + " to m" + next);

        cluster.stop(leader);
        cluster.move(leader);
        members.update(next, leader, cluster.peerUrl(leader));
        cluster.start(leader, server);
        progress(writers, "m" + leader + " moved to another peer URL");
    }

    private void replaceTheDead(Cluster cluster, Membership members, SteadyWriters writers)
            throws StartFailure, IOException {
        int leader = cluster.awaitLeader();
        int dead = another(cluster, leader);
        cluster.kill(dead);
        progress(writers, "m" + dead + " killed");
        members.remove(leader, dead);
        cluster.wipe(dead);
        cluster.join(dead, server, members.add(leader, dead, false));
        progress(writers, "m" + dead + " replaced");
    }

    private void removeTheLeader(Cluster cluster, Membership members, SteadyWriters writers) throws IOException {
        int leader = cluster.awaitLeader();
        members.remove(another(cluster, leader), leader);
        ended(cluster, leader);
        progress(writers, "leader m" + leader + " removed");
    }

    private void shrink(Cluster cluster, Membership members, SteadyWriters writers) throws IOException {
        for (int left = PLACES - 1; left > 1; left--) {
            int leader = cluster.awaitLeader();
            int leaving = another(cluster, leader);
            members.remove(leader, leaving);
            ended(cluster, leaving);
            progress(writers, "m" + leaving + " removed");
        }
        if (members.list(cluster.awaitLeader()).size() != 1) {
            wrong.add("expected one member: " + members.list(cluster.awaitLeader()));
        }
    }

    private void ended(Cluster cluster, int member) throws IOException {
        int exit = cluster.awaitEnd(member);
        if (exit != 0) wrong.add("m" + member + " was removed and exited with " + exit);
        cluster.wipe(member);
    }

    /**
     * Two of three members die: nothing is acknowledged, but stale reads work. When one returns, the cluster recovers.
     */
    private void loseTheQuorum(Cluster cluster, Membership members) throws StartFailure {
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
        expect(
                "a put without a quorum",
                members.ctl(survivor, "--command-timeout=3s", "put", "x", "y"),
                "context deadline exceeded");
        expect(
                "a change without a quorum",
                members.ctl(survivor, "--command-timeout=3s", "member", "remove", Long.toHexString(1)),
                "");
        String stale = members.ctl(survivor, "get", "before", "--consistency=s", "--print-value-only")
                .output();
        if (!stale.equals("loss\n")) wrong.add("a stale read without a quorum: " + stale);
        steps.add("quorum lost");
        cluster.start(others.getFirst(), server);
        cluster.awaitLeader();
        members.ctl(survivor, "put", "after", "loss").output();
        cluster.start(others.getLast(), server);
        cluster.awaitLeader();
        cluster.requireEqualHashes();
        steps.add("quorum found again");
    }

    private void expect(String what, ToolRun run, String error) {
        if (run.exit() == 0 || !run.stderr().contains(error)) wrong.add(what + ": " + run);
    }

    /**
     * All members but one are lost permanently. The survivor continues as a single-member cluster, keeping its data and
     * ids.
     */
    private void forceNewCluster(Cluster cluster, Membership members) throws StartFailure {
        int survivor = cluster.awaitLeader();
        JsonNode before = members.list(survivor).stream()
                .filter(node -> node.path("name").asText().equals("m" + survivor))
                .findFirst()
                .orElseThrow();
        for (int member = 0; member < cluster.size(); member++) {
            if (cluster.runs(member)) cluster.kill(member);
        }
        cluster.startWith(survivor, server, List.of("--force-new-cluster=true"));
        List<JsonNode> after = members.list(survivor);
        if (!after.equals(List.of(before))) wrong.add("after --force-new-cluster: " + after + ", before " + before);
        String value =
                members.ctl(survivor, "get", "after", "--print-value-only").output();
        if (!value.equals("loss\n")) wrong.add("after --force-new-cluster: " + value);
        members.ctl(survivor, "put", "alone", "again").output();
        cluster.stop(survivor);
        cluster.start(survivor, server);
        members.ctl(survivor, "get", "alone").output();
        steps.add("m" + survivor + " made a cluster of its own");
    }

    /** A running member other than the given one. */
    private static int another(Cluster cluster, int but) {
        for (int member = 0; member < cluster.size(); member++) {
            if (member != but && cluster.runs(member)) return member;
        }
        throw new IllegalStateException("m" + but + " is alone");
    }

    private void progress(SteadyWriters writers, String step) {
        int enough = writers.acknowledged() + PUTS_BETWEEN;
        Waiting.until(PUTS_BETWEEN + " more puts once " + step, PROGRESS_MAX, () -> writers.acknowledged() >= enough);
        steps.add(step);
    }

    private void settle(Cluster cluster, SteadyWriters writers, String step) {
        writers.stop();
        cluster.awaitLeader();
        cluster.requireEqualHashes();
        for (int member = 0; member < cluster.size(); member++) {
            if (cluster.runs(member)) {
                writers.lost(cluster.client(member)).stream()
                        .limit(5)
                        .forEach(key -> wrong.add(step + ": lost " + key));
            }
        }
        writers.wrongErrors().stream()
                .filter(error -> !error.equals(DROPPED))
                .filter(error -> !(error.equals(STOPPED) && server.name().startsWith("etcd")))
                .forEach(error -> wrong.add(step + ": " + error));
        steps.add(step + ": " + writers.acknowledged() + " puts acknowledged, " + writers.retries() + " tried again");
    }

    /** The steps performed. */
    public List<String> steps() {
        return List.copyOf(steps);
    }
}
