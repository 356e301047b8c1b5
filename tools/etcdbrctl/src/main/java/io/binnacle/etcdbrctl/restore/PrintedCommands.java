package io.binnacle.etcdbrctl.restore;

import static io.binnacle.base.text.ReportText.forShell;

import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.restore.InitialCluster;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Words the commands that restore a cluster's other members, after the first.
 *
 * @param flags the first member's
 * @param installed whether its directories are those of the installed service, as each other host's then are
 */
record PrintedCommands(FlagValues flags, boolean installed) {
    /** Beside those of the store, the flags that decide what a member's database holds. */
    private static final List<String> REPEATED = List.of(
            "snapshot-file",
            "initial-cluster-token",
            "skip-hash-check",
            "embedded-etcd-quota-bytes",
            "leases",
            "default-lease-ttl");

    /** The commands by the members' names. */
    SortedMap<String, String> of(InitialCluster cluster, String planFlags) {
        SortedMap<String, String> commands = new TreeMap<>();
        for (InitialCluster.Founder member : cluster.members()) {
            if (member.name().equals(flags.string("name"))) continue;
            List<String> words = new ArrayList<>(List.of("etcdbrctl restore", word("name", member.name())));
            if (!installed) {
                words.add(word("data-dir", directory("data-dir", member.name())));
                if (!flags.string("wal-dir").isEmpty()) words.add(word("wal-dir", directory("wal-dir", member.name())));
            }
            Stream.concat(Arrays.stream(ArchiveFlags.flags()).map(Flag::name), REPEATED.stream())
                    .filter(flags::given)
                    .forEach(name -> words.add(word(name, flags.argument(name))));
            words.add(word("initial-cluster", String.join(",", cluster.peers())));
            words.add(planFlags);
            words.add(word(FoundingMembers.CLUSTER_ID.name(), Long.toHexString(cluster.clusterId())));
            commands.put(member.name(), String.join(" ", words));
        }
        return commands;
    }

    /** The first member's directory. Where that is called NAME or NAME.etcd, it has the other's name. */
    private String directory(String flag, String member) {
        Path own = Path.of(flags.string(flag));
        for (String suffix : List.of("", ".etcd")) {
            if (own.endsWith(flags.string("name") + suffix)) {
                return own.resolveSibling(member + suffix).toString();
            }
        }
        return flags.string(flag);
    }

    private static String word(String flag, String value) {
        return "--" + flag + "=" + forShell(value);
    }
}
