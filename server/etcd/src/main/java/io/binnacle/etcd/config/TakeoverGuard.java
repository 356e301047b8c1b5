package io.binnacle.etcd.config;

import io.binnacle.base.FileFault;
import io.binnacle.base.text.GoQuote;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.io.DataLayout;
import io.binnacle.io.SystemDisk;
import io.binnacle.member.replication.startup.DataDirectory;
import io.binnacle.member.state.actions.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Keeps a member that has taken over from etcd from founding a store. A variable says that it has, because that also
 * reaches a member with a configuration file, and etcd ignores it.
 */
public final class TakeoverGuard {

    private static final String VARIABLE = "BINNACLE_TAKEOVER";
    /** Where the Debian and RPM packages set the variable. */
    private static final String DROP_IN = "/etc/systemd/system/etcd.service.d/takeover.conf";

    private TakeoverGuard() {}

    static boolean isOn(Map<String, String> environment) {
        return "on".equals(environment.get(VARIABLE));
    }

    /**
     * Lets a member pass if it has data, or joins a cluster that exists.
     *
     * @param searched the places in which an image has looked for a store; empty outside an image
     * @throws ConfigError if the member would found a store
     */
    public static void check(Map<String, String> environment, ServerConfig config, List<Path> searched)
            throws ConfigError {
        String setting = environment.getOrDefault(VARIABLE, "");
        if (setting.isEmpty() || setting.equals("off")) return;
        if (!isOn(environment)) {
            throw new ConfigError(VARIABLE + " must be on or off (set to " + GoQuote.quote(setting) + ")");
        }
        DirectoryFlags directories = config.directories();
        boolean joins = config.cluster().initialClusterState().equals("existing");
        if (joins || wasInterrupted(config) || !lacksLog(directories)) return;
        throw new ConfigError("this member has taken over from etcd, but finds no data: there is no log in "
                + directories.walDir() + (searched.isEmpty() ? "" : ", after a search of " + searched)
                + ". Give it the data-dir and wal-dir that etcd had, and check that they are mounted."
                + " To join a cluster after 'etcdctl member add', set initial-cluster-state to existing."
                + " To found an empty store on purpose, start it without " + VARIABLE
                + (searched.isEmpty()
                        ? ". Our packages set that in " + DROP_IN + ", which systemctl daemon-reload reads"
                        : ""));
    }

    /** A rejoin or a recovery puts the log aside. The start finishes the one, and says how to finish the other. */
    private static boolean wasInterrupted(ServerConfig config) {
        Path data = config.directories().dataDir();
        boolean rejoins =
                config.autopilot().allows(Action.REJOIN) && !config.once().forceNewCluster();
        return (rejoins && Files.exists(data.resolve(DataLayout.REJOIN)))
                || (Files.exists(data.resolve(DataLayout.RECOVERY)) && !Files.exists(data.resolve(DataLayout.MEMBER)));
    }

    /** The start itself refuses a directory that it may not enter, and says so. */
    private static boolean lacksLog(DirectoryFlags directories) throws ConfigError {
        Path data = directories.dataDir();
        Path log = directories.walDir();
        try {
            return Files.notExists(log)
                    || (Files.isDirectory(log) && !new DataDirectory(new SystemDisk(), data, log).hasLog());
        } catch (IOException unreadable) {
            throw new ConfigError("cannot look for etcd's log in " + log + ": " + FileFault.reason(unreadable)
                    + "; run the member as the user who owns it");
        }
    }
}
