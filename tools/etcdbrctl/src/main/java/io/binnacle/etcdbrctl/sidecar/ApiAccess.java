package io.binnacle.etcdbrctl.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.TextFile;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebClient;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may call the API. A caller on this host, which in Kubernetes means in this pod, may start its
 * member, because etcd-wrapper cannot log in. It may do the rest as long as no way to log in is configured. Everyone
 * else needs the token or a client certificate, and must use POST for actions. Thread-safe.
 */
final class ApiAccess {
    static final String CLIENT_CA = "server-client-ca";

    private static final String TOKEN = "server-token-file";
    private static final String OPEN = "insecure-open-api";
    private static final String VARIABLE = "ETCDBRCTL_INSECURE_OPEN_API";
    private static final String LOCAL_VARIABLE = "ETCDBRCTL_SERVER_LOCAL_CALLERS";
    private static final Flag LOCAL = Flag.of(
                    FlagType.STRING,
                    "server-local-callers",
                    "host",
                    "who counts as local: host, loopback (behind a mesh's proxy) or none; also " + LOCAL_VARIABLE)
            .offering("host", "loopback", "none");

    /** Which callers count as local. The proxy of a service mesh makes foreign calls look like the pod's own. */
    private enum Local {
        HOST,
        LOOPBACK,
        NONE
    }

    /** What a path is for. */
    enum Purpose {
        /** Something that etcd-wrapper reads. */
        STARTUP_QUERY,
        /** Something that etcd-wrapper triggers. */
        STARTUP_ACTION,
        QUERY,
        ACTION
    }

    private final @Nullable Path tokenFile;
    private final boolean hasLogin;
    private final boolean open;
    private final Local local;

    ApiAccess(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        tokenFile = flags.string(TOKEN).isEmpty() ? null : call.console().file(flags.string(TOKEN));
        hasLogin = tokenFile != null || !flags.string(CLIENT_CA).isEmpty();
        open = Options.isOn(call, OPEN, VARIABLE);
        local = Local.valueOf(Options.choice(call, LOCAL, LOCAL_VARIABLE).toUpperCase(Locale.ROOT));
        try {
            authorization();
        } catch (IOException e) {
            throw Options.invalid("--" + TOKEN + ": " + Log.describe(e));
        }
        if (open && hasLogin) {
            throw Options.invalid("--" + OPEN + " cannot be combined with --" + TOKEN + " or --" + CLIENT_CA);
        }
    }

    static Flag[] flags() {
        return new Flag[] {
            Flag.string(TOKEN, "file with the bearer token that callers of the API log in with"),
            Flag.string(CLIENT_CA, "file with the CAs whose client certificates log callers in"),
            LOCAL,
            Flag.bool(OPEN, "serve every caller and method without a login; also " + VARIABLE)
        };
    }

    /** Wraps a handler so that it sees only requests that are allowed. */
    WebServer.Handler guard(Purpose purpose, WebServer.Handler handler) {
        boolean startup = purpose == Purpose.STARTUP_QUERY || purpose == Purpose.STARTUP_ACTION;
        boolean acts = purpose == Purpose.ACTION || purpose == Purpose.STARTUP_ACTION;
        return request -> {
            if (open || (isLocal(request) && (startup || !hasLogin))) return handler.handle(request);
            if (!request.certified() && !hasToken(request)) {
                return Response.text(
                                401,
                                "this path needs a login: see --" + TOKEN + ", --" + CLIENT_CA + " and --" + OPEN
                                        + "\n")
                        .with("WWW-Authenticate", "Bearer");
            }
            if (acts && !request.method().equals("POST")) {
                return Response.text(405, "this path needs POST\n").with("Allow", "POST");
            }
            return handler.handle(request);
        };
    }

    /** Not every loopback address counts: service meshes pass on foreign calls from those. Nor does a web page. */
    private boolean isLocal(Request request) {
        InetAddress to = request.to().getAddress();
        boolean onHost = request.from().equals(to) || request.from().equals(InetAddress.getLoopbackAddress());
        boolean here = switch (local) {
            case HOST -> onHost;
            case LOOPBACK -> onHost && to.isLoopbackAddress();
            case NONE -> false;
        };
        return here
                && request.header("Origin").isEmpty()
                && request.header("Sec-Fetch-Site").matches("|none");
    }

    private boolean hasToken(Request request) throws IOException {
        String expected = authorization();
        return !expected.isEmpty()
                && MessageDigest.isEqual(request.header("Authorization").getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    /** Read each time, so that the token can be rotated. */
    private String authorization() throws IOException {
        return tokenFile == null ? "" : WebClient.bearer(TextFile.read(tokenFile), tokenFile.toString());
    }
}
