package io.binnacle.etcdctl;

import io.binnacle.client.ChannelSettings;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;
import io.binnacle.command.WriteOut;
import java.util.List;

/** etcdctl's global flags and their {@code ETCDCTL_…} variables, which other programs take too. */
public final class ConnectionFlags {
    private static final List<Flag> ALL = List.of(
            Flag.string(
                    "auth-jwt-token",
                    "JWT token used for authentication (if this option is used, --user and --password should not be"
                            + " set)"),
            Flag.string("cacert", "verify certificates of TLS-enabled secure servers using this CA bundle"),
            Flag.string("cert", "identify secure client using this TLS certificate file"),
            Flag.of(
                    FlagType.DURATION,
                    "command-timeout",
                    "5s",
                    "timeout for short running command (excluding dial timeout)"),
            Flag.bool("debug", "enable client-side debug logging"),
            Flag.of(FlagType.DURATION, "dial-timeout", "2s", "dial timeout for client connections"),
            Flag.string("discovery-srv", "domain name to query for SRV records describing cluster endpoints")
                    .letter('d'),
            Flag.string("discovery-srv-name", "service name to query when using DNS discovery"),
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
            Flag.string("key", "identify secure client using this TLS key file"),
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
            Flag.string(
                    "password",
                    "password for authentication (if this option is used, --user option shouldn't include password)"),
            Flag.string("user", "username[:password] for authentication (prompt if password is not supplied)"),
            WriteOut.FLAG,
            ProgressBar.FLAG);

    private ConnectionFlags() {}

    /** The flags, which belong on the root command. */
    public static List<Flag> all() {
        return ALL;
    }

    /** Reads the flags and variables, looks up SRV records, and asks for a missing password. */
    public static ClientConfig read(Invocation call) throws CommandFailure {
        ClientConfig config = Session.Settings.of(call, true).config();
        Connector.check(config);
        return config;
    }

    /** How to reach the endpoints. Reads the TLS files. */
    public static ChannelSettings transport(ClientConfig config, Console console) throws CommandFailure {
        return Connector.transport(config, console);
    }
}
