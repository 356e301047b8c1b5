package io.binnacle.etcdctl;

import io.binnacle.client.ChannelSettings;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import java.util.List;

/** etcdctl's global flags and their {@code ETCDCTL_…} variables, for another program that connects the same way. */
public final class ConnectionFlags {
    private ConnectionFlags() {}

    /** The flags, which belong on the root command. */
    public static List<Flag> all() {
        return List.of(GlobalFlags.all());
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
