package io.binnacle.etcd.flags;

import io.binnacle.etcd.flags.Flags.Definition;
import io.binnacle.etcd.flags.Flags.Support;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The settings that etcd does not have. A row makes a {@code BINNACLE_…} variable, a key of the configuration file, a
 * flag and its help. etcd ignores the first two, so they keep the way back open.
 */
public final class OwnFlags {

    /** What the names of the variables begin with. */
    static final String PREFIX = "BINNACLE_";

    /**
     * A setting of the member.
     *
     * @param name its flag and its key
     * @param initial its default, as the help shows it
     */
    public record Setting(String name, FlagValue type, String initial, String help) {
        public Definition definition() {
            return new Definition(name, type, Support.OWN);
        }
    }

    /** A variable that holds for the whole process and for the tools, and that therefore has no flag and no key. */
    public record LauncherVariable(String name, String initial, String help) {}

    /** The member's settings. */
    public static final List<Setting> MEMBER = List.of(
            new Setting(
                    "autopilot",
                    FlagValue.TEXT,
                    "self",
                    "What the member does by itself: 'off', 'self', or 'full' to change members and compact too."),
            new Setting(
                    "autopilot-actions",
                    FlagValue.TEXT,
                    "",
                    "Single actions that are on or off whatever the mode, such as 'refuse-prefix=on,defragment=off'."),
            new Setting(
                    "autopilot-patience",
                    FlagValue.DURATION,
                    "5m",
                    "How long another member must be silent, or a foreign learner wait, before the autopilot acts."),
            new Setting(
                    "prefix-limits",
                    FlagValue.TEXT,
                    "",
                    "What the keys and values under a prefix may take, such as '/registry/events/=500MB,/logs/=1GiB'."),
            new Setting(
                    "statefulset",
                    FlagValue.TEXT,
                    "",
                    "The StatefulSet of this pod, whose replicas then decide who the members are. Implies 'full'."),
            new Setting(
                    "restore-id",
                    FlagValue.TEXT,
                    "",
                    "In a StatefulSet, the restore that the data must have been through."),
            new Setting(
                    "forbid-founding",
                    FlagValue.BOOL,
                    "false",
                    "In a StatefulSet, wait for a restore if all pods are empty, and found no cluster."),
            new Setting(
                    "forbid-founding-file",
                    FlagValue.TEXT,
                    "",
                    "The same if this file exists at the start, as after 'etcdbrctl check-founding'."),
            new Setting(
                    "root-password-file",
                    FlagValue.TEXT,
                    "",
                    "A file with root's password, with which a new or restored cluster enables authentication."),
            new Setting(
                    "role",
                    FlagValue.TEXT,
                    "member",
                    "'standby' for a learner that is never promoted and raises no alarm."),
            new Setting(
                    "audit-log", FlagValue.TEXT, "", "A file, or 'stdout', that records every change with its user."),
            new Setting(
                    "audit",
                    FlagValue.TEXT,
                    "changes",
                    "What the audit log records: 'changes', or 'all' to add reads and watches."),
            new Setting(
                    "audit-skip",
                    FlagValue.TEXT,
                    "",
                    "The users whose requests for keys and leases the audit log leaves out."),
            new Setting(
                    "audit-megabytes",
                    FlagValue.INT,
                    "1000",
                    "What the audit log and its nine rotated files may take together."),
            new Setting(
                    "keep-compiler-priority",
                    FlagValue.BOOL,
                    "false",
                    "Do not lower the priority of the JVM's compiler on a machine with two or three processors."));

    /** The launchers' variables. */
    public static final List<LauncherVariable> LAUNCHER = List.of(
            new LauncherVariable("BINNACLE_JAVA_OPTS", "", "Further JVM options, such as -Xmx2g."),
            new LauncherVariable(
                    "BINNACLE_AOT",
                    "on",
                    "'off' runs without the cache that speeds up starts. In a checkout, 'now' builds it first."),
            new LauncherVariable("BINNACLE_AOT_DELAY_SECONDS", "5", "How long after a start a missing cache is built."),
            new LauncherVariable(
                    "BINNACLE_MINCORE",
                    "auto",
                    "Whether the system call mincore is safe to use: 'on', 'off' or 'auto'."),
            new LauncherVariable(
                    "BINNACLE_TAKEOVER", "off", "'on' stops a member that finds no data from founding a store."),
            new LauncherVariable("JAVA_HOME", "", "In a checkout, the JDK to try first."));

    private OwnFlags() {}

    /** The variables that are meant for the member, whether it knows them or not: ours, except the launcher's. */
    public static List<String> variablesIn(Map<String, String> environment) {
        List<String> names = new ArrayList<>();
        for (String name : environment.keySet()) {
            if (name.startsWith(PREFIX)) names.add(name);
        }
        for (LauncherVariable each : LAUNCHER) names.remove(each.name());
        return names;
    }

    /** The section of {@code --help} that follows etcd's text, in the same layout. */
    public static String help() {
        StringBuilder text = new StringBuilder("""
            Binnacle:
              etcd refuses these flags, but ignores their variables and configuration file keys.
            """);
        for (Setting each : MEMBER) {
            text.append("  --%s '%s'\n    %s\n    Variable: %s\n"
                    .formatted(
                            each.name(),
                            each.initial(),
                            each.help(),
                            each.definition().variable()));
        }
        text.append("\nBinnacle launcher (variables only):\n");
        for (LauncherVariable each : LAUNCHER) {
            text.append("  %s '%s'\n    %s\n".formatted(each.name(), each.initial(), each.help()));
        }
        return text.append("\nFor the commands that etcd does not have, see 'binnacle --help'.\n")
                .toString();
    }
}
