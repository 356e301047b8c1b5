package io.binnacle.etcdctl;

import io.binnacle.command.Command;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;

/** The flags and help text of the key-value commands. */
final class KeyValueGroup {
    static final String HEADING = "Key-value commands";

    private KeyValueGroup() {}

    static Command get() {
        return new Command("get [options] <key> [range_end]", "Gets the key or a range of keys")
                .group(HEADING)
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
                        Flag.string("order", "Order of results; ASCEND or DESCEND (ASCEND by default)")
                                .offering("ASCEND", "DESCEND"),
                        Flag.bool("prefix", "Get keys with matching prefix"),
                        Flag.bool("print-value-only", "Only write values when using the \"simple\" output format"),
                        Flag.of(FlagType.INT, "rev", "0", "Specify the kv revision"),
                        Flag.string("sort-by", "Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION")
                                .offering("CREATE", "KEY", "MODIFY", "VALUE", "VERSION"),
                        Flag.bool("stream", "Use the RangeStream RPC"))
                .runs(GetCommand::run);
    }

    static Command put() {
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
                .group(HEADING)
                .flags(
                        Flag.bool("ignore-lease", "updates the key using its current lease"),
                        Flag.bool("ignore-value", "updates the key using its current value"),
                        Flag.of(FlagType.STRING, "lease", "0", "lease ID (in hexadecimal) to attach to the key"),
                        Flag.bool("prev-kv", "return the previous key-value pair before modification"))
                .runs(PutCommand::run);
    }

    static Command del() {
        return new Command(
                        "del [options] <key> [range_end]",
                        "Removes the specified key or range of keys [key, range_end)")
                .group(HEADING)
                .flags(
                        Flag.bool(
                                "from-key",
                                "delete keys that are greater than or equal to the given key using byte compare"),
                        Flag.bool("prefix", "delete keys with matching prefix"),
                        Flag.bool("prev-kv", "return deleted key-value pairs"),
                        Flag.bool("range", "delete range of keys"))
                .runs(DelCommand::run);
    }

    static Command txn() {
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
                .group(HEADING)
                .flags(Flag.bool("interactive", "Input transaction in interactive mode")
                        .letter('i'))
                .runs(TxnCommand::run);
    }

    static Command compaction() {
        return new Command("compaction [options] <revision>", "Compacts the event history in etcd")
                .group(HEADING)
                .flags(Flag.bool("physical", "'true' to wait for compaction to physically remove all old revisions"))
                .runs(CompactionCommand::run);
    }

    static Command watch() {
        return new Command(
                        "watch [options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
                        "Watches events stream on keys or prefixes")
                .group(HEADING)
                .flags(
                        Flag.bool("interactive", "Interactive mode").letter('i'),
                        Flag.bool("prefix", "Watch on a prefix if prefix is set"),
                        Flag.bool("prev-kv", "get the previous key-value pair before the event happens"),
                        Flag.bool("progress-notify", "get periodic watch progress notification from server"),
                        Flag.of(FlagType.INT, "rev", "0", "Revision to start watching"))
                .runs(WatchCommand::run);
    }

    static Command lease() {
        return CommandTable.parent("lease", "Lease related commands", HEADING)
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
}
