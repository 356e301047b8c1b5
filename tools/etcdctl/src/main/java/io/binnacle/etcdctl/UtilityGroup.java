package io.binnacle.etcdctl;

import io.binnacle.command.Command;
import io.binnacle.command.Completion;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;

/** The flags and help text of the utility commands. */
final class UtilityGroup {
    static final String HEADING = "Utility commands";

    private UtilityGroup() {}

    static Command version() {
        return new Command("version", "Prints the version of etcdctl")
                .group(HEADING)
                .runs(Etcdctl::version);
    }

    static Command makeMirror() {
        return new Command("make-mirror [options] <destination>", "Makes a mirror at the destination etcd cluster")
                .group(HEADING)
                .flags(
                        Flag.string(
                                "dest-cacert",
                                "Verify certificates of TLS enabled secure servers using this CA bundle"),
                        Flag.string(
                                "dest-cert",
                                "Identify secure client using this TLS certificate file for the destination cluster"),
                        Flag.of(
                                FlagType.BOOL,
                                "dest-insecure-transport",
                                "true",
                                "Disable transport security for client connections"),
                        Flag.string("dest-key", "Identify secure client using this TLS key file"),
                        Flag.string(
                                "dest-password",
                                "Destination password for authentication (if this option is used, --user option"
                                        + " shouldn't include password)"),
                        Flag.string(
                                "dest-prefix",
                                "destination prefix to mirror a prefix to a different prefix in the destination"
                                        + " cluster"),
                        Flag.string(
                                "dest-user",
                                "Destination username[:password] for authentication (prompt if password is not"
                                        + " supplied)"),
                        Flag.of(
                                FlagType.UINT,
                                "max-txn-ops",
                                "128",
                                "Maximum number of operations permitted in a transaction during syncing updates."),
                        Flag.bool("no-dest-prefix", "mirror key-values to the root of the destination cluster"),
                        Flag.string("prefix", "Key-value prefix to mirror"),
                        Flag.of(FlagType.INT, "rev", "0", "Specify the kv revision to start to mirror"))
                .runs(MirrorCommand::run);
    }

    static Command check() {
        return CommandTable.parent("check", "commands for checking properties of the etcd cluster", HEADING)
                .children(
                        new Command("perf [options]", "Check the performance of the etcd cluster")
                                .flags(loadFlags(
                                        "The performance check's workload model. Accepted workloads:"
                                                + " s(small), m(medium), l(large), xl(xLarge). Different"
                                                + " workload models use different configurations in terms"
                                                + " of number of clients and expected throughput.",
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
                                .flags(loadFlags(
                                        "The datascale check's workload model. Accepted workloads:"
                                                + " s(small), m(medium), l(large), xl(xLarge)",
                                        "/etcdctl-check-datascale/",
                                        "The prefix for writing the datascale check's keys."))
                                .runs(CheckDatascale::run),
                        new Command("takeover", "Check whether the cluster can be moved to Binnacle member by member")
                                .hide() // the help text must match etcd's exactly
                                .runs(CheckTakeover::run));
    }

    private static Flag[] loadFlags(String loadUsage, String prefix, String prefixUsage) {
        return new Flag[] {
            Flag.bool("auto-compact", "Compact storage with last revision after test is finished."),
            Flag.bool("auto-defrag", "Defragment storage after test is finished."),
            Flag.of(FlagType.STRING, "load", "s", loadUsage).offering("small", "medium", "large", "xLarge"),
            Flag.of(FlagType.STRING, "prefix", prefix, prefixUsage)
        };
    }

    static Command completion() {
        return Completion.command("etcdctl", "Generate completion script")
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
                .group(HEADING);
    }

    static Command options() {
        return new Command("options", "Show the global command-line flags")
                .group(HEADING)
                .runs(Etcdctl::options);
    }
}
