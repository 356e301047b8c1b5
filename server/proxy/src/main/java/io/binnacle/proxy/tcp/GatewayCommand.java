package io.binnacle.proxy.tcp;

import io.binnacle.base.metrics.Descriptors;
import io.binnacle.client.dns.ClientRecord;
import io.binnacle.client.dns.LookupFailure;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.command.ShownLine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code etcd gateway} and {@code etcd gateway start} commands. Output, flags and exit codes match etcd.
 * Command-line errors go to standard error and address errors to standard output.
 */
public final class GatewayCommand {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayCommand.class);
    private static final int BACKLOG = 4096;
    private static final int PORT_MAX = 65_535;

    private final OutputStream out;
    private final PrintStream err;
    private final Runnable ready;

    /** Writes to these streams; {@code ready} runs when connections are accepted. */
    public GatewayCommand(OutputStream out, PrintStream err, Runnable ready) {
        this.out = out;
        this.err = err;
        this.ready = ready;
    }

    /** Runs a command line starting with {@code gateway} to completion and returns the exit code. */
    public int run(List<String> line) {
        return SubCommands.run(
                new Command("gateway <subcommand>", "gateway related command").children(start()), line, out, err);
    }

    private Command start() {
        return new Command("start", "start the gateway")
                .flags(
                        Flag.of(FlagType.STRING, "listen-addr", "127.0.0.1:23790", "listen address"),
                        Flag.string("discovery-srv", "DNS domain used to bootstrap initial cluster"),
                        Flag.string("discovery-srv-name", "service name to query when using DNS discovery"),
                        Flag.bool("insecure-discovery", "accept insecure SRV records"),
                        Flag.string(
                                "trusted-ca-file",
                                "path to the client server TLS CA file for verifying the discovered endpoints "
                                        + "when discovery-srv is provided."),
                        Flag.of(
                                FlagType.STRINGS,
                                "endpoints",
                                "127.0.0.1:2379",
                                "comma separated etcd cluster endpoints"),
                        Flag.of(
                                FlagType.DURATION,
                                "retry-delay",
                                "1m0s",
                                "duration of delay before retrying failed endpoints"))
                .runs(this::start);
    }

    private void start(Invocation call) throws CommandFailure {
        List<String> words = ShownLine.of(call.line());
        words.addFirst("etcd");
        LOG.atInfo().addKeyValue("args", words).log("Running: ");
        List<Endpoint> endpoints = endpoints(call);
        String listen = call.flags().string("listen-addr");
        InetSocketAddress address = address(call, listen);
        refuseItself(call, endpoints, listen, address);
        if (endpoints.isEmpty()) throw failure(call, "no endpoints found");
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address, BACKLOG);
            ready.run();
            new TcpProxy(
                            socket,
                            new Endpoints(endpoints, new SplittableRandom()),
                            call.flags().nanos("retry-delay"),
                            TcpProxy.connectionsMax(
                                    Descriptors.spare(), Runtime.getRuntime().maxMemory()))
                    .run();
        } catch (IOException failed) {
            String why = String.valueOf(failed.getMessage()).toLowerCase(Locale.ROOT);
            call.err().print("listen tcp " + listen + ": bind: " + why + "\n");
            throw CommandFailure.silent(1);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static CommandFailure failure(Invocation call, String text) {
        call.out().print(text + "\n");
        return CommandFailure.silent(1);
    }

    private static List<Endpoint> endpoints(Invocation call) throws CommandFailure {
        try {
            List<ClientRecord> named = NamedMembers.of(call.flags());
            if (!named.isEmpty())
                return named.stream().map(each -> Endpoint.of(each.record())).toList();
        } catch (LookupFailure unknown) {
            call.err().print(unknown.getMessage() + "\n");
            throw CommandFailure.silent(1);
        }
        List<Endpoint> endpoints = new ArrayList<>();
        for (String given : call.flags().strings("endpoints")) {
            String text = io.binnacle.client.Endpoint.address(given);
            int colon = portColon(text);
            if (colon < 0) {
                call.out().print("error parsing endpoint \"" + text + "\"");
                throw CommandFailure.silent(1);
            }
            endpoints.add(new Endpoint(hostOf(text, colon), portOf(text, colon), 0, 0));
        }
        return List.copyOf(endpoints);
    }

    /** The index of the colon before the port; -1 if there is none or an unbracketed host contains a colon. */
    private static int portColon(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) return -1;
        boolean bracketed = text.startsWith("[") && text.indexOf(']') == colon - 1;
        return bracketed || text.indexOf(':') == colon ? colon : -1;
    }

    private static String hostOf(String text, int colon) {
        return text.startsWith("[") ? text.substring(1, colon - 1) : text.substring(0, colon);
    }

    /** Parses the port's leading digits. Returns 0 if there are none or the value is too large. */
    private static int portOf(String text, int colon) {
        String digits = text.substring(colon + 1).replaceFirst("[^0-9].*", "");
        if (digits.isEmpty() || digits.length() > 5) return 0;
        int port = Integer.parseInt(digits);
        return port > PORT_MAX ? 0 : port;
    }

    private static InetSocketAddress address(Invocation call, String listen) throws CommandFailure {
        int colon = portColon(listen);
        if (colon < 0) throw failure(call, "failed to validate listen address: " + listen);
        String host = hostOf(listen, colon);
        try {
            return new InetSocketAddress(
                    host.isEmpty() ? InetAddress.getByName("0.0.0.0") : InetAddress.getByName(host),
                    portOf(listen, colon));
        } catch (UnknownHostException unknown) {
            throw failure(call, "failed to resolve listen host: " + host);
        }
    }

    /** Rejects an endpoint that is the gateway itself, which would create a loop. */
    private static void refuseItself(Invocation call, List<Endpoint> endpoints, String listen, InetSocketAddress own)
            throws CommandFailure {
        for (Endpoint endpoint : endpoints) {
            List<InetAddress> addresses;
            try {
                addresses = Arrays.asList(InetAddress.getAllByName(endpoint.host()));
            } catch (UnknownHostException unknown) {
                throw failure(call, "failed to resolve endpoint host: " + endpoint.host());
            }
            if (endpoint.port() != own.getPort()) continue;
            for (InetAddress address : addresses) {
                if (!address.equals(own.getAddress())) continue;
                throw failure(
                        call,
                        "SRV or endpoint (" + endpoint.address() + "->" + address.getHostAddress() + ":"
                                + endpoint.port() + ") should not resolve to the gateway listen addr (" + listen + ")");
            }
        }
    }
}
