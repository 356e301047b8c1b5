package io.binnacle.cli.member;

import static io.binnacle.base.text.ReportText.forShell;
import static io.binnacle.base.text.ReportText.printable;

import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.base.Code;
import io.binnacle.base.TimeLimit;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.ReportText;
import io.binnacle.cli.status.ClusterCommands;
import io.binnacle.cli.status.PastedFlags;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.status.Surveyor;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.command.UrlCheck;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * {@code member replace}: polls the cluster and takes each step that {@link MemberReplacement} names. Not thread-safe.
 */
public final class ReplaceCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /**
     * How long a blocked step is retried. Peers take 5 s to notice a dead member, and a cluster refuses changes for 5 s
     * after a member has connected.
     */
    private static final long BLOCKED_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    private static final Set<Code> NOT_RETRIED =
            Set.of(Code.UNAUTHENTICATED, Code.PERMISSION_DENIED, Code.INVALID_ARGUMENT);

    private final Invocation call;
    private final Surveyor surveyor;
    private final MemberReplacement replacement;
    private final long waitNanos;
    private final long beganNanos = System.nanoTime();
    private long lastUnblockedNanos = beganNanos;
    private String lastPrinted = "";

    private ReplaceCommand(Invocation call, Surveyor surveyor, MemberReplacement replacement, long waitNanos) {
        this.call = call;
        this.surveyor = surveyor;
        this.replacement = replacement;
        this.waitNanos = waitNanos;
    }

    /** The command, for a root that has etcdctl's connection flags. */
    public static Command command() {
        return new Command("replace <name or id>", "Replaces a member that is dead or has lost its data")
                .describes("""
                    Removes the member, adds its successor as a learner, prints the flags to start it with, waits until
                    it has caught up, and promotes it. It refuses to remove a member that runs, and any change that
                    could cost the quorum. If it is interrupted, run it again: it goes on from what it finds. With a
                    name that the cluster lacks and --peer-urls, it adds a member.

                    Exits with 0 once the member is healthy, and with 1 otherwise.\
                    """)
                .flags(
                        Flag.string("peer-urls", "the successor's peer URLs, if they are new"),
                        Flag.bool("learner", "leave the successor a learner"),
                        Flag.of(
                                FlagType.DURATION,
                                "wait",
                                "30m",
                                "how long to wait for the successor; unless given, it grows with the database"))
                .exactly(1)
                .runs(ReplaceCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        String word = call.arguments().getFirst();
        if (word.isEmpty()) throw CommandFailure.of(1, "the member's name is empty");
        String given = call.flags().string("peer-urls");
        List<String> urls = given.isEmpty() ? List.of() : UrlCheck.list(given);
        Surveyor surveyor = ClusterCommands.surveyor(call);
        ClusterStatus status = surveyor.status();
        MemberReplacement replacement =
                MemberReplacement.of(status, word, urls, call.flags().bool("learner"));
        ReplaceCommand command = new ReplaceCommand(call, surveyor, replacement, waitNanos(call, status));
        while (!command.advance(status)) { // bounded by --wait and BLOCKED_NANOS_MAX
            Thread.sleep(POLL_INTERVAL);
            status = surveyor.status();
        }
    }

    /** The successor passes over the database twice: to receive it, and to load it. */
    private static long waitNanos(Invocation call, ClusterStatus status) {
        long bytes = status.samples().mapToLong(MemberReport::fileBytes).max().orElse(0);
        return new TimeLimit(call.flags().nanos("wait"), call.flags().given("wait")).nanosFor(2 * bytes);
    }

    /** Takes one step, and returns whether the successor is in place. */
    private boolean advance(ClusterStatus status) throws CommandFailure {
        switch (replacement.next(status)) {
            case Step.Change change -> change(status, change);
            case Step.Start(String initialCluster) ->
                await(
                        "Waiting for " + replacement.name() + " to start. If it has old data, run this on its host:",
                        "    binnacle set-aside member --data-dir=ITS_DIRECTORY",
                        "Then start it with",
                        "    --name=" + forShell(replacement.name()),
                        "    --initial-advertise-peer-urls=" + forShell(String.join(",", replacement.peerUrls())),
                        "    --initial-cluster=" + forShell(initialCluster),
                        "    --initial-cluster-state=existing");
            case Step.Await(String what) -> await("Waiting for " + what + ".");
            case Step.Blocked(String reason) -> failIfBlockedTooLong(reason);
            case Step.Refused(String reason) -> throw CommandFailure.of(1, printable(reason));
            case Step.Done(MemberStatus successor) -> {
                String healthy = successor.label() + " is a healthy "
                        + (successor.learner() ? ReportText.of(successor.role()) : "voter");
                say(healthy
                        + (lastPrinted.isEmpty()
                                ? ", so nothing was done. To replace it all the same, stop it first."
                                : "."));
                return true;
            }
        }
        return false;
    }

    private void change(ClusterStatus status, Step.Change change) throws CommandFailure {
        long nanos = surveyor.nanos();
        try (Client client = voter(surveyor, status)) {
            surveyor.login(client);
            switch (change) {
                case Step.Remove(MemberStatus old) -> {
                    // The cluster is about to forget the URLs, so they are printed first.
                    if (lastPrinted.isEmpty()) say("If this is interrupted, go on with: " + resumption());
                    client.unary(
                            Rpc.memberRemove(),
                            MemberRemoveRequest.newBuilder().setID(old.id()).build(),
                            nanos);
                    say("Removed " + old.label() + " (" + Long.toHexString(old.id()) + ").");
                }
                case Step.Add(boolean mayVote) -> {
                    try {
                        add(client, true);
                    } catch (RpcFailure refused) {
                        if (!mayVote || !lacksPlace(refused)) throw refused;
                        add(client, false);
                    }
                }
                case Step.Promote(MemberStatus learner) -> {
                    client.unary(
                            Rpc.memberPromote(),
                            MemberPromoteRequest.newBuilder()
                                    .setID(learner.id())
                                    .build(),
                            nanos);
                    say("Promoted " + learner.label() + ".");
                }
            }
            lastUnblockedNanos = System.nanoTime();
        } catch (RpcFailure failed) {
            if (NOT_RETRIED.contains(failed.code())) throw unfinished(failed.text());
            failIfBlockedTooLong(
                    failed.text() + advice(failed, status)); // the next status shows whether the change happened anyway
        }
    }

    private void add(Client client, boolean learner) throws RpcFailure {
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addAllPeerURLs(replacement.peerUrls())
                .setIsLearner(learner)
                .build();
        String id = Long.toHexString(
                client.unary(Rpc.memberAdd(), add, surveyor.nanos()).getMember().getID());
        say(
                learner
                        ? "Added the learner " + id + "."
                        : "Added the voter " + id + ", since no learner's place is free.");
    }

    private static boolean lacksPlace(RpcFailure failed) {
        return failed.description().contains("too many learner");
    }

    /** A client of a voter that commits. */
    static Client voter(Surveyor surveyor, ClusterStatus status) throws CommandFailure {
        return surveyor.open(status.members().stream()
                .filter(MemberStatus::commits)
                .findFirst()
                .orElseThrow()
                .endpoint());
    }

    private static String advice(RpcFailure failed, ClusterStatus status) {
        if (failed.is("etcdserver: unhealthy cluster")) return ". Bring back or remove the other voters that are down";
        if (!lacksPlace(failed)) return "";
        return status.members().stream()
                .filter(each -> each.role() == MemberStatus.Role.STANDBY)
                .findFirst()
                .map(each -> ". Make room with binnacle member remove-standby " + forShell(each.label()))
                .orElse(". Promote or remove the other learner");
    }

    private void await(String... lines) throws CommandFailure {
        say(lines);
        lastUnblockedNanos = System.nanoTime();
        if (lastUnblockedNanos - beganNanos >= waitNanos) {
            throw unfinished(replacement.name() + " is not ready after --wait=" + GoDuration.format(waitNanos));
        }
    }

    private void failIfBlockedTooLong(String reason) throws CommandFailure {
        if (System.nanoTime() - lastUnblockedNanos >= BLOCKED_NANOS_MAX) throw unfinished(reason);
    }

    private CommandFailure unfinished(String reason) {
        return CommandFailure.of(1, printable(reason + ". To go on: " + resumption()));
    }

    private String resumption() {
        return new PastedFlags(call).apply(replacement.command());
    }

    /** Prints lines, unless they were the last that it printed. */
    private void say(String... lines) {
        String text = String.join("\n", lines);
        if (text.equals(lastPrinted)) return;
        lastPrinted = text;
        for (String line : lines) call.out().line(printable(line));
        call.out().flush();
    }
}
