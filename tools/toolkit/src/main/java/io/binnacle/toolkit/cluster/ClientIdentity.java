package io.binnacle.toolkit.cluster;

import io.binnacle.base.Code;
import io.binnacle.base.Release;
import io.binnacle.base.TextFile;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** The password and certificates, whose files are read anew for each client so that they can rotate. Thread-safe. */
public final class ClientIdentity implements ClusterConnection.Identity {
    private static final long KEEPALIVE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Console console;
    private final TlsSettings tls;
    private final String user;
    private final String password;
    private final String passwordFile;

    public ClientIdentity(Invocation call, TlsSettings tls) throws CommandFailure {
        this.console = call.console();
        this.tls = tls;
        String named = call.flags().string("user");
        String secret = call.flags().string("password");
        int colon = secret.isEmpty() ? named.indexOf(':') : -1; // as in etcdctl, --password lets a name have a colon
        this.user = either(call, "etcd-username", "user", colon < 0 ? named : named.substring(0, colon));
        this.password = either(call, "etcd-password", "password", colon < 0 ? secret : named.substring(colon + 1));
        this.passwordFile = call.flags().string("etcd-password-file");
        if (!password.isEmpty() && !passwordFile.isEmpty()) {
            throw CommandFailure.of(1, "give either --etcd-password or --etcd-password-file");
        }
        if (user.isEmpty() != (password.isEmpty() && passwordFile.isEmpty())) {
            throw CommandFailure.of(1, "a login needs --etcd-username and --etcd-password-file or --etcd-password");
        }
        try {
            tls.check(console);
            if (tls.configured()) context();
            credentials();
        } catch (CommandFailure e) {
            throw CommandFailure.of(1, unusable(e).description());
        } catch (RpcFailure e) {
            throw CommandFailure.of(1, e.description());
        }
    }

    private static String either(Invocation call, String flag, String otherFlag, String asInEtcdctl)
            throws CommandFailure {
        String own = call.flags().string(flag);
        if (own.isEmpty()) return asInEtcdctl;
        if (asInEtcdctl.isEmpty() || asInEtcdctl.equals(own)) return own;
        throw CommandFailure.of(1, "--" + flag + " and --" + otherFlag + " differ: give only one");
    }

    @Override
    public ClientConfig config(List<String> urls, long nanos) throws RpcFailure {
        return new ClientConfig(
                urls, tls, credentials(), nanos, KEEPALIVE_NANOS, nanos, Integer.MAX_VALUE, 0, ClientConfig::thread);
    }

    @Override
    public ChannelSettings transport(ClientConfig config) throws RpcFailure {
        return config.transport(config.secured() ? context() : null, "etcdbrctl/" + Release.ETCD);
    }

    @Override
    public String loginAdvice() {
        return "log in as a user with the root role (--etcd-username or --cert)";
    }

    private SSLContext context() throws RpcFailure {
        try {
            // While a rotation is half done, the previous pair serves. Lasting damage fails the next client.
            return tls.context(console, (_, _) -> {});
        } catch (CommandFailure e) {
            throw unusable(e);
        }
    }

    private static RpcFailure unusable(CommandFailure cause) {
        return new RpcFailure(Code.UNAUTHENTICATED, cause.getMessage() + ": check --cert, --key and --cacert");
    }

    private Credentials credentials() throws RpcFailure {
        if (passwordFile.isEmpty()) return new Credentials("", user, password);
        try {
            return new Credentials("", user, passwordIn(console, passwordFile));
        } catch (IOException e) {
            throw new RpcFailure(Code.UNAUTHENTICATED, "--etcd-password-file: " + e.getMessage());
        }
    }

    /** Reads a file with a password. */
    public static String passwordIn(Console console, String file) throws IOException {
        List<String> lines = TextFile.indented(console.file(file))
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        if (lines.size() != 1) throw new IOException(file + " must hold one line, the password");
        return lines.getFirst();
    }
}
