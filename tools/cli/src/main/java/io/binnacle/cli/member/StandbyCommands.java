package io.binnacle.cli.member;

import static io.binnacle.base.text.ReportText.forShell;
import static io.binnacle.base.text.ReportText.printable;
import static io.binnacle.cli.member.MemberReplacement.failure;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.cli.status.ClusterCommands;
import io.binnacle.client.diagnosis.ClusterStatus;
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
import java.util.List;
import java.util.stream.Collectors;

/** {@code member add-standby} and {@code member remove-standby}. */
public final class StandbyCommands {
    private StandbyCommands() {}

    /** The command, for a root that has etcdctl's connection flags. */
    public static Command add() {
        return new Command("add-standby <name>", "Adds a Binnacle member that follows the cluster and never votes")
                .describes("""
                    Checks the cluster, adds a learner, and prints the variables to start it with. Until it has
                    started, the command can be run again to print them once more.\
                    """)
                .flags(
                        Flag.string("peer-urls", "the standby's peer URLs"),
                        Flag.of(FlagType.INT, "max-learners", "1", "the --max-learners that the voters run with"))
                .requires("peer-urls")
                .exactly(1)
                .runs(StandbyCommands::add);
    }

    /** The command, for the same root. */
    public static Command remove() {
        return new Command("remove-standby <name or id>", "Removes a standby, and never a voter")
                .exactly(1)
                .runs(StandbyCommands::remove);
    }

    private static void add(Invocation call) throws CommandFailure, InterruptedException {
        StandbyPlan plan = new StandbyPlan(
                call.arguments().getFirst(),
                UrlCheck.list(call.flags().string("peer-urls")),
                call.flags().number("max-learners"));
        Surveyor surveyor = ClusterCommands.surveyor(call);
        ClusterStatus status = status(surveyor);
        String obstacle = plan.obstacle(status);
        if (obstacle != null) throw failure(obstacle);
        plan.warnings(status).forEach(warning -> call.err().line(printable(warning)));
        if (!plan.isAdded(status)) {
            try (Client client = ReplaceCommand.voter(surveyor, status)) {
                surveyor.login(client);
                refusePromoters(client, surveyor.nanos());
                client.unary(
                        Rpc.memberAdd(),
                        MemberAddRequest.newBuilder()
                                .addAllPeerURLs(plan.peerUrls())
                                .setIsLearner(true)
                                .build(),
                        surveyor.nanos());
            } catch (RpcFailure failed) {
                throw failure(failed.text()
                        + (failed.is("etcdserver: unhealthy cluster")
                                ? ". The voters must have been connected for 5 s"
                                : ""));
            }
        }
        for (String line : plan.settings(status)) call.out().line(printable(line));
    }

    /** k3s and RKE2 promote every learner that has caught up. Each is known by the keys that it keeps for itself. */
    private static void refusePromoters(Client client, long nanos) throws RpcFailure, CommandFailure {
        for (String program : List.of("k3s", "rke2")) {
            for (String key : List.of(program + "/apiaddresses", program + "/etcd/learnerProgress")) {
                RangeRequest count = RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setCountOnly(true)
                        .build();
                if (client.unary(Rpc.range(), count, nanos).getCount() == 0) continue;
                throw failure("the key " + key + " shows that " + program + " runs this cluster. It promotes every"
                        + " learner, so the standby would vote. Take continuous backups instead. If " + program
                        + " is gone, delete that key");
            }
        }
    }

    private static void remove(Invocation call) throws CommandFailure, InterruptedException {
        String word = call.arguments().getFirst();
        Surveyor surveyor = ClusterCommands.surveyor(call).hasty();
        ClusterStatus status = status(surveyor);
        List<MemberStatus> removable = status.members().stream()
                .filter(each -> each.role() == MemberStatus.Role.STANDBY
                        || (each.learner() && each.name().isEmpty()))
                .toList();
        List<MemberStatus> found = removable.stream()
                .filter(each ->
                        each.label().equals(word) || Long.toHexString(each.id()).equals(word))
                .toList();
        if (found.size() != 1) {
            throw failure("no single standby is named " + forShell(word)
                    + ". A learner that has never started has no name, so give its id. The standbys and unstarted"
                    + " learners are: "
                    + (removable.isEmpty()
                            ? "none"
                            : removable.stream().map(MemberStatus::label).collect(Collectors.joining(", "))));
        }
        try (Client client = ReplaceCommand.voter(surveyor, status)) {
            surveyor.login(client);
            client.unary(
                    Rpc.memberRemove(),
                    MemberRemoveRequest.newBuilder()
                            .setID(found.getFirst().id())
                            .build(),
                    surveyor.nanos());
        } catch (RpcFailure failed) {
            throw failure(failed.text());
        }
        call.out()
                .line(printable("Removed " + word + ". It stops by itself. Its data directory still holds all keys."));
    }

    private static ClusterStatus status(Surveyor surveyor) throws CommandFailure, InterruptedException {
        ClusterStatus status = surveyor.status();
        String doubt = MemberReplacement.doubt(status);
        if (doubt != null) throw failure(doubt);
        return status;
    }
}
