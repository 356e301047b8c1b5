package io.binnacle.console;

import io.binnacle.base.TextFile;
import io.binnacle.cli.Binnacle;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.console.api.AuthorRoute;
import io.binnacle.console.demo.Demo;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Site;
import io.binnacle.tls.RotatingKey;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** {@code console}: serves the pages until it is stopped. */
final class ConsoleCommand {
    private static final String CERTIFICATE = "listen-cert-file";
    private static final String KEY = "listen-key-file";
    private static final List<String> NOT_WITH_DEMO = List.of(
            "snapshot",
            "endpoints",
            "prefix",
            "mask",
            "host-root",
            "store",
            "store-folder",
            "store-container",
            "storage-provider");

    private ConsoleCommand() {}

    static Command command() {
        return Binnacle.placeholder("console")
                .describes("""
                    Prints a URL, and serves pages there that show a cluster or a snapshot: its health, keys, history
                    and what fills it. Snapshots or backups add the older past. Whoever has the URL has
                    the rights of this program. Stop it with Ctrl-C.\
                    """)
                .example("""
                      binnacle console
                      binnacle console --endpoints https://10.0.0.1:2379 --cacert ca.crt --store-folder backups
                      binnacle console --snapshot backup.db
                    sudo binnacle console --snapshot /var/backups/etcd --allow-writes   # on a kubeadm or k3s host
                      binnacle console --demo\
                    """)
                .flags(
                        Flag.of(
                                FlagType.STRING,
                                "listen",
                                "127.0.0.1:2390",
                                "HOST:PORT to serve at; any address but loopback needs a certificate"),
                        Flag.string(CERTIFICATE, "serve HTTPS with this certificate"),
                        Flag.string(KEY, "the key of that certificate"),
                        Flag.string("prefix", "show only the keys with this prefix (default: what --user may read)"),
                        Flag.bool("allow-writes", "let the pages edit keys and put the past back"),
                        Flag.bool("no-reveal", "never let the pages reveal a secret"),
                        Flag.string("token-file", "take the token of the URL from this file, and do not print it"),
                        AuthorRoute.FLAG,
                        Flag.bool("demo", "start three members with invented data and backups, and show those"))
                .flags(SourceFlags.flags())
                .exactly(0)
                .runs(ConsoleCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        Log log = Log.of(call);
        InetSocketAddress address = WebServer.address("listen", flags.string("listen"));
        RotatingKey key = key(call, log);
        if (key == null && !address.getAddress().isLoopbackAddress()) {
            throw CommandFailure.of(
                    1,
                    "--listen " + flags.string("listen") + " is not loopback, so it needs --" + CERTIFICATE + " and --"
                            + KEY + "; or keep loopback, and use ssh -L");
        }
        boolean demo = flags.bool("demo");
        for (String other : NOT_WITH_DEMO) {
            if (demo && flags.given(other)) throw CommandFailure.of(1, "--demo has its own cluster: drop --" + other);
        }
        boolean writable = demo || flags.bool("allow-writes");

        String token = flags.given("token-file") ? token(call) : null;

        try (Demo invented = demo ? Demo.start(call, log) : null;
                Source source = invented == null
                        ? SourceFlags.open(call, SourceFlags.prefix(call), writable, !flags.given("prefix"))
                        : invented.source();
                Routes routes = new Routes(source, demo, writable, call, log);
                Site site = new Site(
                        flags.given("listen") ? address : orAnyPort(address), key, token, routes.table(), log)) {
            routes.prepare();
            source.follow();
            call.out().line(site.url(token == null ? site.token() : "TOKEN")).flush();
            call.err()
                    .line("Open this URL to see " + source.name() + (writable ? "" : ", read-only") + ". Ctrl-C stops.")
                    .flush();
            if (key == null && !demo)
                call.err()
                        .line("From another machine, first run: " + tunnel(call, site))
                        .flush();
            awaitInterrupt();
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure));
        }
    }

    /** The usual port keeps a tunnel working across restarts, but another console may have it. */
    static InetSocketAddress orAnyPort(InetSocketAddress usual) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(usual);
            return usual;
        } catch (BindException _) {
            return new InetSocketAddress(usual.getAddress(), 0);
        }
    }

    /** SSH_CONNECTION ends in the server's address and port. sudo drops it, which leaves the host's name. */
    private static String tunnel(Invocation call, Site site) throws IOException {
        Map<String, String> variables = call.console().environment();
        String[] ssh = variables.getOrDefault("SSH_CONNECTION", "").split(" ", -1);
        Path name = Path.of("/proc/sys/kernel/hostname");
        String host = ssh.length == 4
                ? ssh[2]
                : Files.isReadable(name) ? Files.readAllLines(name).getFirst() : "HOST";
        String port = ssh.length == 4 && !ssh[3].equals("22") ? " -p " + ssh[3] : "";
        String user = variables.getOrDefault("SUDO_USER", System.getProperty("user.name"));
        URI url = URI.create(site.url(""));
        return "ssh -L " + url.getPort() + ":" + url.getAuthority() + port + " " + user + "@" + host;
    }

    private static String token(Invocation call) throws CommandFailure {
        try {
            String token = TextFile.read(call.console().file(call.flags().string("token-file")));
            if (token.matches("[\\w-]{32,256}")) return token;
            throw CommandFailure.of(1, "--token-file must hold 32 to 256 letters, digits, - or _");
        } catch (IOException unreadable) {
            throw CommandFailure.of(1, "--token-file: " + Log.describe(unreadable));
        }
    }

    /** Leaves the thread uninterrupted, so that it can close files and wait for other threads. */
    private static void awaitInterrupt() {
        while (!Thread.interrupted()) LockSupport.park();
    }

    private static @Nullable RotatingKey key(Invocation call, Log log) throws CommandFailure {
        String certificate = call.flags().string(CERTIFICATE);
        String key = call.flags().string(KEY);
        if (certificate.isEmpty() && key.isEmpty()) return null;
        if (certificate.isEmpty() || key.isEmpty()) {
            throw CommandFailure.of(1, "give both --" + CERTIFICATE + " and --" + KEY);
        }
        try {
            return new RotatingKey(
                    call.console().file(certificate), call.console().file(key), _ -> {}, log::warn);
        } catch (IOException | GeneralSecurityException unusable) {
            throw CommandFailure.of(1, "--" + CERTIFICATE + " and --" + KEY + ": " + Log.describe(unusable));
        }
    }
}
