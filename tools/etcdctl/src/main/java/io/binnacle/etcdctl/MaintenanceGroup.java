package io.binnacle.etcdctl;

import io.binnacle.command.Command;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;

/** The flags and help text of the cluster maintenance commands. */
final class MaintenanceGroup {
    static final String HEADING = "Cluster maintenance commands";

    private MaintenanceGroup() {}

    static Command alarm() {
        return CommandTable.parent("alarm", "Alarm related commands", HEADING)
                .children(
                        new Command("disarm", "Disarms all alarms").runs(AlarmCommands::disarm),
                        new Command("list", "Lists all alarms").runs(AlarmCommands::list));
    }

    static Command defrag() {
        return new Command("defrag", "Defragments the storage of the etcd members with given endpoints")
                .group(HEADING)
                .flags(Flag.bool("cluster", "use all endpoints from the cluster member list"))
                .runs(DefragCommand::run);
    }

    static Command endpoint() {
        return CommandTable.parent("endpoint", "Endpoint related commands", HEADING)
                .persistentFlags(Flag.bool("cluster", "use all endpoints from the cluster member list"))
                .children(
                        new Command("health", "Checks the healthiness of endpoints specified in `--endpoints` flag")
                                .runs(EndpointCommands::health),
                        new Command("status", "Prints out the status of endpoints specified in `--endpoints` flag")
                                .describes("""
                                    When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.
                                    The items in the lists are endpoint, ID, version, db size, is leader, is learner, raft term, raft index, raft applied index, errors.\
                                    """)
                                .runs(EndpointCommands::status),
                        new Command("hashkv", "Prints the KV history hash for each endpoint in --endpoints")
                                .flags(Flag.of(
                                        FlagType.INT,
                                        "rev",
                                        "0",
                                        "maximum revision to hash (default: latest revision)"))
                                .runs(EndpointCommands::hashkv));
    }

    static Command moveLeader() {
        return new Command("move-leader <transferee-member-id>", "Transfers leadership to another etcd cluster member.")
                .group(HEADING)
                .runs(MoveLeaderCommand::run);
    }

    static Command member() {
        return CommandTable.parent("member", "Membership related commands", HEADING)
                .children(
                        new Command("add <memberName> [options]", "Adds a member into the cluster")
                                .flags(
                                        Flag.bool("learner", "indicates if the new member is raft learner"),
                                        Flag.string("peer-urls", "comma separated peer URLs for the new member."))
                                .runs(MemberCommands::add),
                        new Command("remove <memberID>", "Removes a member from the cluster")
                                .runs(MemberCommands::remove),
                        new Command("update <memberID> [options]", "Updates a member in the cluster")
                                .flags(Flag.string("peer-urls", "comma separated peer URLs for the updated member."))
                                .runs(MemberCommands::update),
                        new Command("list", "Lists all members in the cluster")
                                .describes("""
                                    When --write-out is set to simple, this command prints out comma-separated member lists for each endpoint.
                                    The items in the lists are ID, Status, Name, Peer Addrs, Client Addrs, Is Learner.\
                                    """)
                                .flags(Flag.of(
                                                FlagType.STRING,
                                                "consistency",
                                                "l",
                                                "Linearizable(l) or Serializable(s)")
                                        .offering("l", "s"))
                                .runs(MemberCommands::list),
                        new Command("promote <memberID>", "Promotes a non-voting member in the cluster")
                                .describes("Promotes a non-voting learner member to a voting one in the cluster.")
                                .runs(MemberCommands::promote));
    }

    static Command snapshot() {
        String examples = """
              # Save snapshot to a given file
              etcdctl snapshot save /backup/etcd-snapshot.db
             \s
              # Get snapshot from given address and save it to file
              etcdctl snapshot save --endpoints=127.0.0.1:3000 /backup/etcd-snapshot.db
             \s
              # Get snapshot from given address with certificates
              etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/ca.crt --cert=/etc/etcd/etcd.crt --key=/etc/etcd/etcd.key snapshot save /backup/etcd-snapshot.db
             \s
              # Get snapshot with certain user and password
              etcdctl --user=root --password=password123 snapshot save /backup/etcd-snapshot.db
             \s
              # Get snapshot from given address with timeout
              etcdctl --endpoints=https://127.0.0.1:2379 --dial-timeout=20s snapshot save /backup/etcd-snapshot.db
             \s
              # Save snapshot with desirable time format
              etcdctl snapshot save /mnt/backup/etcd/backup_$(date +%Y%m%d_%H%M%S).db\
            """;
        return new Command("snapshot", "Manages etcd node snapshots")
                .example(examples)
                .group(HEADING)
                .children(new Command("save <filename>", "Stores an etcd node backend snapshot to a given file")
                        .example(examples)
                        .runs(SnapshotCommand::save));
    }

    static Command downgrade() {
        return CommandTable.parent("downgrade", "Downgrade related commands", HEADING)
                .children(
                        new Command(
                                        "validate <TARGET_VERSION>",
                                        "Validate downgrade capability before starting downgrade")
                                .runs(DowngradeCommands::run),
                        new Command("enable <TARGET_VERSION>", "Start a downgrade action to cluster")
                                .runs(DowngradeCommands::run),
                        new Command("cancel", "Cancel the ongoing downgrade action to cluster")
                                .runs(DowngradeCommands::run));
    }
}
