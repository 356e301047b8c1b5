package io.binnacle.etcdctl;

import io.binnacle.base.command.Command;
import io.binnacle.base.command.Completion;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagType;
import io.binnacle.base.command.ProgramStyle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All commands with their flags and help text, in the order in which suggestions list them. */
final class CommandTable {
    private static final String KEY_VALUE = "Key-value commands";
    private static final String MAINTENANCE = "Cluster maintenance commands";
    private static final String CONCURRENCY = "Concurrency commands";
    private static final String AUTHENTICATION = "Authentication commands";
    private static final String UTILITY = "Utility commands";
    /** The group heading for the help command, which the program adds itself. */
    static final String HELP_GROUP = UTILITY;

    static final ProgramStyle STYLE = new ProgramStyle(
            true,
            true,
            "Use \"etcdctl options\" for a list of global command-line options (applies to all commands).\n",
            List.of(KEY_VALUE, MAINTENANCE, CONCURRENCY, AUTHENTICATION, UTILITY),
            false);

    private CommandTable() {}

    static Command root() {
        return new Command("etcdctl", "A simple command line client for etcd3.")
                .knowingHelp()
                .persistentFlags(globalFlags())
                .children(
                        get(),
                        put(),
                        del(),
                        txn(),
                        compaction(),
                        alarm(),
                        defrag(),
                        endpoint(),
                        moveLeader(),
                        watch(),
                        version(),
                        lease(),
                        member(),
                        snapshot(),
                        makeMirror(),
                        lock(),
                        elect(),
                        auth(),
                        user(),
                        role(),
                        check(),
                        completion(),
                        downgrade(),
                        options());
    }

    /** The commands for a transaction's operations, under an unnamed root with no flags of its own. */
    static Command operations() {
        return new Command("", "").children(put(), get(), del());
    }

    /** The operation whose name starts with the word, if that is unambiguous. */
    static @Nullable Command operation(Command operations, String word) {
        return operations.find(word, List.of("put", "get", "del"));
    }

    static Flag[] globalFlags() {
        return new Flag[] {
            Flag.of(
                    FlagType.STRING,
                    "auth-jwt-token",
                    "",
                    "JWT token used for authentication (if this option is used, --user and --password should not be"
                            + " set)"),
            Flag.of(
                    FlagType.STRING,
                    "cacert",
                    "",
                    "verify certificates of TLS-enabled secure servers using this CA bundle"),
            Flag.of(FlagType.STRING, "cert", "", "identify secure client using this TLS certificate file"),
            Flag.of(
                    FlagType.DURATION,
                    "command-timeout",
                    "5s",
                    "timeout for short running command (excluding dial timeout)"),
            Flag.bool("debug", "enable client-side debug logging"),
            Flag.of(FlagType.DURATION, "dial-timeout", "2s", "dial timeout for client connections"),
            Flag.of(
                            FlagType.STRING,
                            "discovery-srv",
                            "",
                            "domain name to query for SRV records describing cluster endpoints")
                    .letter('d'),
            Flag.of(FlagType.STRING, "discovery-srv-name", "", "service name to query when using DNS discovery"),
            Flag.of(FlagType.STRINGS, "endpoints", "127.0.0.1:2379", "gRPC endpoints"),
            Flag.bool("hex", "print byte strings as hex encoded strings"),
            Flag.of(
                    FlagType.BOOL,
                    "insecure-discovery",
                    "true",
                    "accept insecure SRV records describing cluster endpoints"),
            Flag.bool(
                    "insecure-skip-tls-verify",
                    "skip server certificate verification (CAUTION: this option should be enabled only for testing"
                            + " purposes)"),
            Flag.of(FlagType.BOOL, "insecure-transport", "true", "disable transport security for client connections"),
            Flag.of(FlagType.DURATION, "keepalive-time", "2s", "keepalive time for client connections"),
            Flag.of(FlagType.DURATION, "keepalive-timeout", "6s", "keepalive timeout for client connections"),
            Flag.of(FlagType.STRING, "key", "", "identify secure client using this TLS key file"),
            Flag.of(
                    FlagType.INT,
                    "max-recv-bytes",
                    "0",
                    "client-side response receive limit in bytes (if 0, it defaults to \"math.MaxInt32\")"),
            Flag.of(
                    FlagType.INT,
                    "max-request-bytes",
                    "0",
                    "client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)"),
            Flag.of(
                    FlagType.STRING,
                    "password",
                    "",
                    "password for authentication (if this option is used, --user option shouldn't include password)"),
            Flag.of(
                    FlagType.STRING,
                    "user",
                    "",
                    "username[:password] for authentication (prompt if password is not supplied)"),
            Flag.of(
                            FlagType.STRING,
                            "write-out",
                            "simple",
                            "set the output format (fields, json, protobuf, simple, table)")
                    .letter('w')
                    .offering("fields", "json", "protobuf", "simple", "table"),
            Flag.of(FlagType.STRING, "progress", "auto", "show progress on standard error (auto, always, never)")
                    .hide()
        };
    }

    private static Command get() {
        return new Command("get [options] <key> [range_end]", "Gets the key or a range of keys")
                .group(KEY_VALUE)
                .flags(
                        Flag.of(FlagType.STRING, "consistency", "l", "Linearizable(l) or Serializable(s)")
                                .offering("l", "s"),
                        Flag.bool("count-only", "Get only the count"),
                        Flag.bool(
                                "from-key",
                                "Get keys that are greater than or equal to the given key using byte compare"),
                        Flag.bool("keys-only", "Get only the keys"),
                        Flag.of(FlagType.INT, "limit", "0", "Maximum number of results"),
                        Flag.of(FlagType.INT, "max-create-rev", "0", "Maximum create revision"),
                        Flag.of(FlagType.INT, "max-mod-rev", "0", "Maximum modification revision"),
                        Flag.of(FlagType.INT, "min-create-rev", "0", "Minimum create revision"),
                        Flag.of(FlagType.INT, "min-mod-rev", "0", "Minimum modification revision"),
                        Flag.of(FlagType.STRING, "order", "", "Order of results; ASCEND or DESCEND (ASCEND by default)")
                                .offering("ASCEND", "DESCEND"),
                        Flag.bool("prefix", "Get keys with matching prefix"),
                        Flag.bool("print-value-only", "Only write values when using the \"simple\" output format"),
                        Flag.of(FlagType.INT, "rev", "0", "Specify the kv revision"),
                        Flag.of(FlagType.STRING, "sort-by", "", "Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION")
                                .offering("CREATE", "KEY", "MODIFY", "VALUE", "VERSION"),
                        Flag.bool("stream", "Use the RangeStream RPC"))
                .runs(GetCommand::run);
    }

    private static Command put() {
        return new Command(
                        "put [options] <key> <value> (<value> can also be given from stdin)",
                        "Puts the given key into the store")
                .describes("""

                    Puts the given key into the store.

                    When <value> begins with '-', <value> is interpreted as a flag.
                    Insert '--' for workaround:

                    $ put <key> -- <value>
                    $ put -- <key> <value>

                    If <value> isn't given as a command line argument and '--ignore-value' is not specified,
                    this command tries to read the value from standard input.

                    If <lease> isn't given as a command line argument and '--ignore-lease' is not specified,
                    this command tries to read the value from standard input.

                    For example,
                    $ cat file | put <key>
                    will store the content of the file to <key>.\
                    """)
                .group(KEY_VALUE)
                .flags(
                        Flag.bool("ignore-lease", "updates the key using its current lease"),
                        Flag.bool("ignore-value", "updates the key using its current value"),
                        Flag.of(FlagType.STRING, "lease", "0", "lease ID (in hexadecimal) to attach to the key"),
                        Flag.bool("prev-kv", "return the previous key-value pair before modification"))
                .runs(PutCommand::run);
    }

    private static Command del() {
        return new Command(
                        "del [options] <key> [range_end]",
                        "Removes the specified key or range of keys [key, range_end)")
                .group(KEY_VALUE)
                .flags(
                        Flag.bool(
                                "from-key",
                                "delete keys that are greater than or equal to the given key using byte compare"),
                        Flag.bool("prefix", "delete keys with matching prefix"),
                        Flag.bool("prev-kv", "return deleted key-value pairs"),
                        Flag.bool("range", "delete range of keys"))
                .runs(DelCommand::run);
    }

    private static Command txn() {
        return new Command("txn [options]", "Txn processes all the requests in one transaction")
                .describes("""
                    Txn reads multiple etcd requests from standard input and applies them as a single atomic transaction.

                    A transaction consists of three components:
                    1) a list of conditions,
                    2) a list of requests to apply if all the conditions are true,
                    3) a list of requests to apply if any condition is false.

                    Example interactive stdin usage:

                    ---
                    etcdctl txn -i
                    # compares:
                    mod("key1") > "0"

                    # success requests (get, put, delete):
                    put key1 "overwrote-key1"

                    # failure requests (get, put, delete):
                    put key1 "created-key1"
                    put key2 "some extra key"
                    ---

                    Refer to https://github.com/etcd-io/etcd/blob/main/etcdctl/README.md#txn-options.\
                    """)
                .group(KEY_VALUE)
                .flags(Flag.bool("interactive", "Input transaction in interactive mode")
                        .letter('i'))
                .runs(TxnCommand::run);
    }

    private static Command compaction() {
        return new Command("compaction [options] <revision>", "Compacts the event history in etcd")
                .group(KEY_VALUE)
                .flags(Flag.bool("physical", "'true' to wait for compaction to physically remove all old revisions"))
                .runs(CompactionCommand::run);
    }

    private static Command alarm() {
        return new Command("alarm", "Alarm related commands. Use `etcdctl alarm --help` to see subcommands")
                .describes("Alarm related commands")
                .group(MAINTENANCE)
                .children(
                        new Command("disarm", "Disarms all alarms").runs(AlarmCommands::disarm),
                        new Command("list", "Lists all alarms").runs(AlarmCommands::list));
    }

    private static Command defrag() {
        return new Command("defrag", "Defragments the storage of the etcd members with given endpoints")
                .group(MAINTENANCE)
                .flags(Flag.bool("cluster", "use all endpoints from the cluster member list"))
                .runs(DefragCommand::run);
    }

    private static Command endpoint() {
        return new Command("endpoint", "Endpoint related commands. Use `etcdctl endpoint --help` to see subcommands")
                .describes("Endpoint related commands")
                .group(MAINTENANCE)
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

    private static Command moveLeader() {
        return new Command("move-leader <transferee-member-id>", "Transfers leadership to another etcd cluster member.")
                .group(MAINTENANCE)
                .runs(MoveLeaderCommand::run);
    }

    private static Command watch() {
        return new Command(
                        "watch [options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
                        "Watches events stream on keys or prefixes")
                .group(KEY_VALUE)
                .flags(
                        Flag.bool("interactive", "Interactive mode").letter('i'),
                        Flag.bool("prefix", "Watch on a prefix if prefix is set"),
                        Flag.bool("prev-kv", "get the previous key-value pair before the event happens"),
                        Flag.bool("progress-notify", "get periodic watch progress notification from server"),
                        Flag.of(FlagType.INT, "rev", "0", "Revision to start watching"))
                .runs(WatchCommand::run);
    }

    private static Command version() {
        return new Command("version", "Prints the version of etcdctl")
                .group(UTILITY)
                .runs(Etcdctl::version);
    }

    private static Command lease() {
        return new Command("lease", "Lease related commands. Use `etcdctl lease --help` to see subcommands")
                .describes("Lease related commands")
                .group(KEY_VALUE)
                .children(
                        new Command("grant <ttl>", "Creates leases").runs(LeaseCommands::grant),
                        new Command("revoke <leaseID>", "Revokes leases").runs(LeaseCommands::revoke),
                        new Command("timetolive <leaseID> [options]", "Get lease information")
                                .flags(Flag.bool("keys", "Get keys attached to this lease"))
                                .runs(LeaseCommands::timeToLive),
                        new Command("list", "List all active leases").runs(LeaseCommands::list),
                        new Command("keep-alive [options] <leaseID>", "Keeps leases alive (renew)")
                                .flags(Flag.bool(
                                        "once",
                                        "Resets the keep-alive time to its original value and cobrautl.Exits"
                                                + " immediately"))
                                .runs(LeaseCommands::keepAlive));
    }

    private static Command member() {
        return new Command("member", "Membership related commands. Use `etcdctl member --help` to see subcommands")
                .describes("Membership related commands")
                .group(MAINTENANCE)
                .children(
                        new Command("add <memberName> [options]", "Adds a member into the cluster")
                                .flags(
                                        Flag.bool("learner", "indicates if the new member is raft learner"),
                                        Flag.of(
                                                FlagType.STRING,
                                                "peer-urls",
                                                "",
                                                "comma separated peer URLs for the new member."))
                                .runs(MemberCommands::add),
                        new Command("remove <memberID>", "Removes a member from the cluster")
                                .runs(MemberCommands::remove),
                        new Command("update <memberID> [options]", "Updates a member in the cluster")
                                .flags(Flag.of(
                                        FlagType.STRING,
                                        "peer-urls",
                                        "",
                                        "comma separated peer URLs for the updated member."))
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

    private static Command snapshot() {
        return new Command("snapshot", "Manages etcd node snapshots")
                .example("""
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
                    """)
                .group(MAINTENANCE)
                .children(new Command("save <filename>", "Stores an etcd node backend snapshot to a given file")
                        .example("""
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
                            """)
                        .runs(SnapshotCommand::save));
    }

    private static Command makeMirror() {
        return new Command("make-mirror [options] <destination>", "Makes a mirror at the destination etcd cluster")
                .group(UTILITY)
                .flags(
                        Flag.of(
                                FlagType.STRING,
                                "dest-cacert",
                                "",
                                "Verify certificates of TLS enabled secure servers using this CA bundle"),
                        Flag.of(
                                FlagType.STRING,
                                "dest-cert",
                                "",
                                "Identify secure client using this TLS certificate file for the destination cluster"),
                        Flag.of(
                                FlagType.BOOL,
                                "dest-insecure-transport",
                                "true",
                                "Disable transport security for client connections"),
                        Flag.of(FlagType.STRING, "dest-key", "", "Identify secure client using this TLS key file"),
                        Flag.of(
                                FlagType.STRING,
                                "dest-password",
                                "",
                                "Destination password for authentication (if this option is used, --user option"
                                        + " shouldn't include password)"),
                        Flag.of(
                                FlagType.STRING,
                                "dest-prefix",
                                "",
                                "destination prefix to mirror a prefix to a different prefix in the destination"
                                        + " cluster"),
                        Flag.of(
                                FlagType.STRING,
                                "dest-user",
                                "",
                                "Destination username[:password] for authentication (prompt if password is not"
                                        + " supplied)"),
                        Flag.of(
                                FlagType.UINT,
                                "max-txn-ops",
                                "128",
                                "Maximum number of operations permitted in a transaction during syncing updates."),
                        Flag.bool("no-dest-prefix", "mirror key-values to the root of the destination cluster"),
                        Flag.of(FlagType.STRING, "prefix", "", "Key-value prefix to mirror"),
                        Flag.of(FlagType.INT, "rev", "0", "Specify the kv revision to start to mirror"))
                .runs(MirrorCommand::run);
    }

    private static Command lock() {
        return new Command("lock <lockname> [exec-command arg1 arg2 ...]", "Acquires a named lock")
                .group(CONCURRENCY)
                .flags(Flag.of(FlagType.INT, "ttl", "10", "timeout for session"))
                .runs(LockCommand::run);
    }

    private static Command elect() {
        return new Command("elect <election-name> [proposal]", "Observes and participates in leader election")
                .group(CONCURRENCY)
                .flags(Flag.bool("listen", "observation mode").letter('l'))
                .runs(ElectCommand::run);
    }

    private static Command auth() {
        return new Command("auth", "Enable or disable authentication. Use `etcdctl auth --help` to see subcommands")
                .describes("Enable or disable authentication")
                .group(AUTHENTICATION)
                .children(
                        new Command("enable", "Enables authentication").runs(AuthCommands::enable),
                        new Command("disable", "Disables authentication").runs(AuthCommands::disable),
                        new Command("status", "Returns authentication status").runs(AuthCommands::status));
    }

    private static Command user() {
        return new Command("user", "User related commands. Use `etcdctl user --help` to see subcommands")
                .describes("User related commands")
                .group(AUTHENTICATION)
                .children(
                        new Command("add <user name or user:password> [options]", "Adds a new user")
                                .flags(
                                        Flag.of(
                                                FlagType.BOOL,
                                                "interactive",
                                                "true",
                                                "Read password from stdin instead of interactive terminal"),
                                        Flag.of(
                                                FlagType.STRING,
                                                "new-user-password",
                                                "",
                                                "Supply password from the command line flag"),
                                        Flag.bool("no-password", "Create a user without password (CN based auth only)"))
                                .runs(UserCommands::add),
                        new Command("delete <user name>", "Deletes a user").runs(UserCommands::delete),
                        new Command("get <user name> [options]", "Gets detailed information of a user")
                                .flags(Flag.bool("detail", "Show permissions of roles granted to the user"))
                                .runs(UserCommands::get),
                        new Command("list", "Lists all users").runs(UserCommands::list),
                        new Command("passwd <user name> [options]", "Changes password of user")
                                .flags(Flag.of(
                                        FlagType.BOOL,
                                        "interactive",
                                        "true",
                                        "If true, read password from stdin instead of interactive terminal"))
                                .runs(UserCommands::passwd),
                        new Command("grant-role <user name> <role name>", "Grants a role to a user")
                                .runs(UserCommands::grantRole),
                        new Command("revoke-role <user name> <role name>", "Revokes a role from a user")
                                .runs(UserCommands::revokeRole));
    }

    private static Command role() {
        return new Command("role", "Role related commands. Use `etcdctl role --help` to see subcommands")
                .describes("Role related commands")
                .group(AUTHENTICATION)
                .children(
                        new Command("add <role name>", "Adds a new role").runs(RoleCommands::add),
                        new Command("delete <role name>", "Deletes a role").runs(RoleCommands::delete),
                        new Command("get <role name>", "Gets detailed information of a role").runs(RoleCommands::get),
                        new Command("list", "Lists all roles").runs(RoleCommands::list),
                        new Command(
                                        "grant-permission [options] <role name> <permission type> <key> [endkey]",
                                        "Grants a key to a role")
                                .flags(
                                        Flag.bool(
                                                "from-key",
                                                "grant a permission of keys that are greater than or equal to the"
                                                        + " given key using byte compare"),
                                        Flag.bool("prefix", "grant a prefix permission"))
                                .runs(RoleCommands::grantPermission),
                        new Command("revoke-permission <role name> <key> [endkey]", "Revokes a key from a role")
                                .flags(
                                        Flag.bool(
                                                "from-key",
                                                "revoke a permission of keys that are greater than or equal to the"
                                                        + " given key using byte compare"),
                                        Flag.bool("prefix", "revoke a prefix permission"))
                                .runs(RoleCommands::revokePermission));
    }

    private static Command check() {
        return new Command(
                        "check",
                        "commands for checking properties of the etcd cluster. Use `etcdctl check --help` to see"
                                + " subcommands")
                .describes("commands for checking properties of the etcd cluster")
                .group(UTILITY)
                .children(
                        new Command("perf [options]", "Check the performance of the etcd cluster")
                                .flags(
                                        Flag.bool(
                                                "auto-compact",
                                                "Compact storage with last revision after test is finished."),
                                        Flag.bool("auto-defrag", "Defragment storage after test is finished."),
                                        Flag.of(
                                                        FlagType.STRING,
                                                        "load",
                                                        "s",
                                                        "The performance check's workload model. Accepted workloads:"
                                                            + " s(small), m(medium), l(large), xl(xLarge). Different"
                                                            + " workload models use different configurations in terms"
                                                            + " of number of clients and expected throughput.")
                                                .offering("small", "medium", "large", "xLarge"),
                                        Flag.of(
                                                FlagType.STRING,
                                                "prefix",
                                                "/etcdctl-check-perf/",
                                                "The prefix for writing the performance check's keys."))
                                .runs(CheckPerf::run),
                        new Command(
                                        "datascale [options]",
                                        "Check the memory usage of holding data for different workloads on a given"
                                                + " server endpoint.")
                                .describes(
                                        "If no endpoint is provided, localhost will be used. If multiple endpoints are"
                                                + " provided, first endpoint will be used.")
                                .flags(
                                        Flag.bool(
                                                "auto-compact",
                                                "Compact storage with last revision after test is finished."),
                                        Flag.bool("auto-defrag", "Defragment storage after test is finished."),
                                        Flag.of(
                                                        FlagType.STRING,
                                                        "load",
                                                        "s",
                                                        "The datascale check's workload model. Accepted workloads:"
                                                                + " s(small), m(medium), l(large), xl(xLarge)")
                                                .offering("small", "medium", "large", "xLarge"),
                                        Flag.of(
                                                FlagType.STRING,
                                                "prefix",
                                                "/etcdctl-check-datascale/",
                                                "The prefix for writing the datascale check's keys."))
                                .runs(CheckDatascale::run),
                        new Command("takeover", "Check whether the cluster can be moved to Binnacle member by member")
                                .hide() // the help text must match etcd's exactly
                                .runs(CheckTakeover::run));
    }

    private static Command completion() {
        return new Command("completion [bash|zsh|fish|powershell]", "Generate completion script")
                .describes("""
                    To load completions:

                    Bash:

                      $ source <(etcdctl completion bash)

                      # To load completions for each session, execute once:
                      # Linux:
                      $ etcdctl completion bash > /etc/bash_completion.d/etcdctl
                      # macOS:
                      $ etcdctl completion bash > /usr/local/etc/bash_completion.d/etcdctl

                    Zsh:

                      # If shell completion is not already enabled in your environment,
                      # you will need to enable it.  You can execute the following once:

                      $ echo "autoload -U compinit; compinit" >> ~/.zshrc

                      # To load completions for each session, execute once:
                      $ etcdctl completion zsh > "${fpath[1]}/_etcdctl"

                      # You will need to start a new shell for this setup to take effect.

                    fish:

                      $ etcdctl completion fish | source

                      # To load completions for each session, execute once:
                      $ etcdctl completion fish > ~/.config/fish/completions/etcdctl.fish

                    PowerShell:

                      PS> etcdctl completion powershell | Out-String | Invoke-Expression

                      # To load completions for every new session, run:
                      PS> etcdctl completion powershell > etcdctl.ps1
                      # and source this file from your PowerShell profile.\
                    """)
                .group(UTILITY)
                .word(Completion.SHELLS)
                .runs(Etcdctl::completion);
    }

    private static Command downgrade() {
        return new Command("downgrade", "Downgrade related commands. Use `etcdctl downgrade --help` to see subcommands")
                .describes("Downgrade related commands")
                .group(MAINTENANCE)
                .children(
                        new Command(
                                        "validate <TARGET_VERSION>",
                                        "Validate downgrade capability before starting downgrade")
                                .runs(DowngradeCommands::validate),
                        new Command("enable <TARGET_VERSION>", "Start a downgrade action to cluster")
                                .runs(DowngradeCommands::enable),
                        new Command("cancel", "Cancel the ongoing downgrade action to cluster")
                                .runs(DowngradeCommands::cancel));
    }

    private static Command options() {
        return new Command("options", "Show the global command-line flags")
                .group(UTILITY)
                .runs(Etcdctl::options);
    }
}
