package io.binnacle.etcdbrctl.defrag;

import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.report.Failure;
import io.binnacle.etcdbrctl.report.Metric;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.etcdbrctl.report.Worker;
import io.binnacle.etcdbrctl.schedule.Schedule;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Defragments the voting members one at a time, and only while all of them respond. Followers come first, and the
 * leader hands over before its turn, because etcd serves nothing while it is being defragmented.
 */
public final class Defragmenter {
    private static final String SCHEDULE = "defragmentation-schedule";
    private static final int ATTEMPTS_MAX = 10;
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private record Voter(long id, ClusterConnection connection, boolean leads, long databaseBytes) {}

    private final Schedule schedule;
    private final ClusterConnection cluster;
    private final Monitor monitor;

    /** Checks the schedule and starts nothing. */
    public Defragmenter(Invocation call, ClusterConnection cluster, Monitor monitor) throws CommandFailure {
        this.schedule = Schedule.read(call, SCHEDULE);
        this.cluster = cluster;
        this.monitor = monitor;
    }

    public static Flag[] flags() {
        return new Flag[] {
            Flag.of(FlagType.STRING, SCHEDULE, "0 0 */3 * *", "when to defragment the members, in cron syntax")
        };
    }

    /**
     * Follows the schedule until the result is closed.
     *
     * @param responsible whether a round that is due is this process's job; a round that has begun is finished
     * @param afterwards runs after each complete round
     */
    public Worker start(BooleanSupplier responsible, Scheduler.Work afterwards) {
        return new Worker("defragmenter", monitor, () -> {
            Instant due = schedule.next(Instant.now());
            for (Instant now = Instant.now(); now.isBefore(due); now = Instant.now()) {
                Thread.sleep(
                        now.plus(PAUSE).isBefore(due) ? PAUSE : Duration.between(now, due)); // the clock may be set
                if (Instant.now().isBefore(now)) return; // and was set back, so plan again
            }
            if (responsible.getAsBoolean() && round()) afterwards.run();
        });
    }

    private boolean round() throws InterruptedException {
        Set<Long> done = new HashSet<>();
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            if (attempt > 0) Thread.sleep(PAUSE);
            try {
                defragmentAllBut(done);
                return true;
            } catch (IOException e) {
                monitor.failed(Failure.DEFRAGMENTATION, "defragmentation is put off: " + Log.describe(e));
            }
        }
        return false;
    }

    private void defragmentAllBut(Set<Long> done) throws IOException, InterruptedException {
        while (true) {
            List<Voter> voters = voters();
            Voter next = voters.stream()
                    .filter(voter -> !done.contains(voter.id))
                    .min(Comparator.comparing(Voter::leads))
                    .orElse(null);
            if (next == null) return;
            String url = next.connection.endpoints().getFirst();
            Optional<Voter> follower =
                    voters.stream().filter(voter -> !voter.leads).findFirst();
            if (next.leads && follower.isPresent()) {
                next.connection.call(
                        Rpc.moveLeader(),
                        MoveLeaderRequest.newBuilder()
                                .setTargetID(follower.get().id)
                                .build());
                monitor.log().info("Moved the leadership away from " + url);
            }
            ClusterConnection patient = cluster.at(
                    next.connection.endpoints(), cluster.defragLimit().nanosFor(next.databaseBytes));
            monitor.metrics()
                    .timed(
                            Metric.DEFRAGMENTATION_DURATION_SECONDS,
                            () -> patient.call(Rpc.defragment(), DefragmentRequest.getDefaultInstance()),
                            url);
            monitor.log().info("Defragmented " + url);
            done.add(next.id);
        }
    }

    private List<Voter> voters() throws IOException, InterruptedException {
        List<Member> members = cluster.at(cluster.serviceEndpoints()).members().getMembersList();
        List<Voter> voters = new ArrayList<>();
        for (Member member : members) {
            if (member.getIsLearner()) continue;
            String id = Long.toHexString(member.getID());
            // A lone member often advertises localhost, which means another machine to us.
            List<String> urls = members.size() == 1 ? cluster.endpoints() : member.getClientURLsList();
            if (urls.isEmpty()) throw new IOException("member " + id + " has not started");
            ClusterConnection connection = cluster.at(urls);
            StatusResponse status = connection.status();
            if (status.getHeader().getMemberId() != member.getID()) {
                throw new IOException("member " + id + " advertises " + urls + ", where another member responds");
            }
            if (status.getLeader() == 0) throw new IOException("member " + id + " has no leader");
            voters.add(new Voter(member.getID(), connection, status.getLeader() == member.getID(), status.getDbSize()));
        }
        return voters;
    }
}
