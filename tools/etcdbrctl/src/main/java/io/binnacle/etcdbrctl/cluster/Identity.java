package io.binnacle.etcdbrctl.cluster;

import io.binnacle.base.TextFile;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Console;
import io.binnacle.base.command.Invocation;
import io.binnacle.client.Code;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.etcd.TlsSettings;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.SSLContext;

/** The password and certificates, whose files are read anew for each client so that they can rotate. Thread-safe. */
public final class Identity {

    private final Console console;
    private final TlsSettings tls;
    private final String user;
    private final String password;
    private final String passwordFile;

    Identity(Invocation call, TlsSettings tls) throws CommandFailure {
        this.console = call.console();
        this.tls = tls;
        this.user = call.flags().string("etcd-username");
        this.password = call.flags().string("etcd-password");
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
        } catch (TlsSettings.Unusable e) {
            throw CommandFailure.of(1, unusable(e).description());
        } catch (RpcFailure e) {
            throw CommandFailure.of(1, e.description());
        }
    }

    TlsSettings tls() {
        return tls;
    }

    SSLContext context() throws RpcFailure {
        try {
            // While a rotation is half done, the previous pair serves. Lasting damage fails the next client.
            return tls.context(console, _ -> {});
        } catch (TlsSettings.Unusable e) {
            throw unusable(e);
        }
    }

    private static RpcFailure unusable(TlsSettings.Unusable cause) {
        return new RpcFailure(Code.UNAUTHENTICATED, cause.getMessage() + ": check --cert, --key and --cacert");
    }

    Credentials credentials() throws RpcFailure {
        if (passwordFile.isEmpty()) return new Credentials("", user, password);
        String why = passwordFile + " must hold one line, the password";
        try {
            List<String> lines = TextFile.indented(console.file(passwordFile))
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
            if (lines.size() == 1) return new Credentials("", user, lines.getFirst());
        } catch (IOException e) {
            why = String.valueOf(e.getMessage());
        }
        throw new RpcFailure(Code.UNAUTHENTICATED, "--etcd-password-file: " + why);
    }
}
