package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.text.GoNumbers;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cli.ServiceFile;
import java.io.IOException;
import java.util.Map;

/** The member that the installed service runs, as the place of a restore that asks for it. */
final class InstalledMember {
    private static final String USUAL_DATA_DIR = "/var/lib/etcd";

    private InstalledMember() {}

    /**
     * Gives a restore without {@code --data-dir} the member's name and directories, if it has that name, or has none
     * and {@code --accept}. Any other restore leaves the member alone.
     *
     * @return whether it did
     */
    static boolean complete(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        if (flags.given("data-dir") || flags.bool("all-members")) return false;
        boolean accepted = flags.bool(RestoreFlags.ACCEPT.name());
        ServiceFile file = ServiceFile.of(call, "etcd.env");
        try {
            if ((accepted || flags.given("name")) && file.exists() && take(call, file.variables())) return true;
        } catch (IOException | GoNumbers.Malformed e) {
            throw Options.invalid("cannot use " + file.path() + ": " + Log.describe(e) + "; give --data-dir");
        }
        if (!flags.bool("dry-run") && (accepted || flags.given(FoundingMembers.CLUSTER_ID.name()))) {
            throw Options.invalid(file.path() + " does not describe this member: give its --data-dir, and its --name"
                    + " unless it is to be the only one");
        }
        return false;
    }

    private static boolean take(Invocation call, Map<String, String> variables) throws GoNumbers.Malformed {
        FlagValues flags = call.flags();
        String name = variables.getOrDefault("ETCD_NAME", RestoreFlags.USUAL_NAME);
        // A member with a configuration file ignores its variables.
        if (variables.containsKey("ETCD_CONFIG_FILE")) return false;
        if (flags.given("name") && !flags.string("name").equals(name)) return false;
        flags.set("name", name);
        String data = variables.getOrDefault("ETCD_DATA_DIR", USUAL_DATA_DIR);
        flags.set("data-dir", ServiceFile.onHost(call, data).toString());
        String wal = variables.getOrDefault("ETCD_WAL_DIR", "");
        if (!wal.isEmpty() && !flags.given("wal-dir")) {
            flags.set("wal-dir", ServiceFile.onHost(call, wal).toString());
        }
        String peers = variables.getOrDefault("ETCD_INITIAL_ADVERTISE_PEER_URLS", "");
        if (!peers.isEmpty() && !flags.given(RestoreFlags.PEER_URLS)) flags.set(RestoreFlags.PEER_URLS, peers);
        Log.of(call).info("Restoring the installed member " + name + " in " + flags.string("data-dir"));
        return true;
    }
}
