package io.binnacle.etcdctl;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import java.util.List;

/**
 * A command's context: its settings from flags and environment, its printer and its connection. Not thread-safe.
 *
 * @param nanos {@code --command-timeout} as it was before the environment was read, which is when etcd's tool takes it
 */
record Session(Invocation call, Printer printer, ClientConfig config, Client client, long nanos)
        implements AutoCloseable {
    /** Reads the settings and connects. */
    static Session open(Invocation call) throws CommandFailure {
        long nanos = call.flags().nanos("command-timeout");
        Settings settings = Settings.of(call, true);
        Client client = Connector.open(settings.config(), call.console());
        return new Session(call, settings.printer(), settings.config(), client, nanos);
    }

    /** Connects, makes one call without a deadline, and prints that it is done. */
    static <Q extends MessageLite> void change(
            Invocation call, Method<Q, ? extends Message> method, Q request, String done) throws CommandFailure {
        try (Session session = open(call)) {
            session.printer.printHeaded(session.ask(method, request, Client.FOREVER), done);
        }
    }

    /** Settings without a connection. */
    record Settings(Printer printer, ClientConfig config) {
        /**
         * Reads flags and environment variables. If {@code discovery} is true, endpoints from DNS may replace the
         * configured ones.
         */
        static Settings of(Invocation call, boolean discovery) throws CommandFailure {
            JsonLog log = new JsonLog(call.err(), "");
            Environment.apply(call, log);
            FlagValues flags = call.flags();
            if (flags.bool("debug")) Environment.dump(call);
            Printer printer = Printer.of(call);
            TlsSettings tls = tls(call);
            tls.check(call.console());
            // the lookup runs, and may fail, even if its result is unused
            List<String> found = Discovery.endpoints(call);
            List<String> endpoints =
                    discovery ? found.stream().map(String::strip).toList() : flags.strings("endpoints");
            return new Settings(printer, config(flags, endpoints, tls, credentials(call)));
        }

        static ClientConfig config(FlagValues flags, List<String> endpoints, TlsSettings tls, Credentials who) {
            return new ClientConfig(
                    endpoints,
                    tls,
                    who,
                    flags.nanos("dial-timeout"),
                    flags.nanos("keepalive-time"),
                    flags.nanos("keepalive-timeout"),
                    (int) flags.number("max-request-bytes"),
                    (int) flags.number("max-recv-bytes"),
                    ClientConfig::thread);
        }

        private static TlsSettings tls(Invocation call) throws CommandFailure {
            FlagValues flags = call.flags();
            for (String name : List.of("cert", "key", "cacert")) {
                if (flags.given(name) && flags.string(name).isEmpty()) {
                    throw Exits.badArguments("empty string is passed to --" + name + " option");
                }
            }
            boolean onlySecure = !flags.bool("insecure-discovery")
                    && !flags.string("discovery-srv").isEmpty();
            boolean configured = !flags.string("cert").isEmpty()
                    || !flags.string("key").isEmpty()
                    || !flags.string("cacert").isEmpty()
                    || !flags.bool("insecure-transport")
                    || flags.bool("insecure-skip-tls-verify")
                    || onlySecure;
            return new TlsSettings(
                    configured,
                    flags.string("cert"),
                    flags.string("key"),
                    flags.string("cacert"),
                    flags.bool("insecure-skip-tls-verify"));
        }

        private static Credentials credentials(Invocation call) {
            FlagValues flags = call.flags();
            if (!flags.string("auth-jwt-token").isEmpty()) {
                return new Credentials(flags.string("auth-jwt-token"), "", "");
            }
            return credentials(call, flags.string("user"), flags.string("password"), "Password: ");
        }

        /** Parses a user given as {@code name[:password]}, and prompts for the password if none was supplied. */
        static Credentials credentials(Invocation call, String user, String password, String prompt) {
            if (user.isEmpty()) return Credentials.NOBODY;
            if (!password.isEmpty()) return new Credentials("", user, password);
            int colon = user.indexOf(':');
            return colon >= 0
                    ? new Credentials("", user.substring(0, colon), user.substring(colon + 1))
                    : new Credentials("", user, PasswordPrompt.ask(call.console(), prompt));
        }
    }

    /** A further client, of one member. The caller closes it. */
    Client connect(String endpoint) throws CommandFailure, RpcFailure {
        return Connector.connect(config.at(List.of(endpoint)), call.console());
    }

    <Q extends MessageLite, R extends MessageLite> R ask(Method<Q, R> method, Q request) throws CommandFailure {
        return ask(method, request, nanos);
    }

    /** Makes one call; on failure the command exits with code 1. */
    <Q extends MessageLite, R extends MessageLite> R ask(Method<Q, R> method, Q request, long nanos)
            throws CommandFailure {
        return ask(method, request, nanos, Exits.ERROR);
    }

    /** Makes one call; on failure the command exits with the given code. */
    <Q extends MessageLite, R extends MessageLite> R ask(Method<Q, R> method, Q request, long nanos, int exit)
            throws CommandFailure {
        try {
            return client.unary(method, request, nanos);
        } catch (RpcFailure e) {
            throw e.exit(exit);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
