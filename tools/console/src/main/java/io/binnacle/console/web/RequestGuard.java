package io.binnacle.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.console.source.Problem;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.HostNames;
import io.binnacle.toolkit.web.Request;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may ask. Thread-safe.
 *
 * <p>A session travels in a header and not in a cookie. Browsers send a cookie to every port of a host, and on their
 * own, while a foreign page can neither read the session nor set the header.
 */
final class RequestGuard {
    private static final int SECRET_BYTES = 32;
    private static final int SESSIONS_MAX = 256;
    private static final Pattern HOST = Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)]|([\\w.-]+))(?::[0-9]{1,5})?");

    private final SecureRandom random = new SecureRandom();
    private final String token;
    private final @Nullable Supplier<CertifiedKey> key;

    /** The least recently used session comes first. */
    private final LinkedHashSet<String> sessions = new LinkedHashSet<>();

    /** Takes the certificate that is served and the operator's token, if there are any. */
    RequestGuard(@Nullable Supplier<CertifiedKey> key, @Nullable String token) {
        this.key = key;
        this.token = token == null ? secret() : token;
    }

    String token() {
        return token;
    }

    private String secret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** Refuses foreign host names, against DNS rebinding. Any port is accepted, so that tunnels work. */
    void checkHost(Request request) throws Problem {
        List<String> hosts = request.headers().allValues("Host");
        Matcher host = HOST.matcher(hosts.size() == 1 ? hosts.getFirst() : "");
        if (host.matches()) {
            String name = host.group(1) == null ? host.group(2) : host.group(1);
            InetAddress address = IpLiterals.parseOrNull(name);
            if (name.equalsIgnoreCase("localhost") || (address != null && address.isLoopbackAddress())) return;
            if (key != null && HostNames.covers(key.get().chain().getFirst(), name)) return;
        }
        throw new Problem(
                Problem.Kind.FORBIDDEN, "this is not the console's name: use localhost, or a name in its certificate");
    }

    /** Refuses a browser's cross-origin requests. */
    void checkOrigin(Request request) throws Problem {
        String own = (key == null ? "http://" : "https://") + request.header("Host");
        if (request.headers().allValues("Origin").stream().allMatch(own::equalsIgnoreCase)
                && request.headers().allValues("Sec-Fetch-Site").stream().allMatch("same-origin"::equals)) {
            return;
        }
        throw new Problem(Problem.Kind.FORBIDDEN, "only the console's own pages may ask");
    }

    /** Turns the token into a new session. */
    synchronized String open(String given) throws Problem {
        if (!same(token, given)) throw unknown();
        if (sessions.size() == SESSIONS_MAX) sessions.removeFirst();
        sessions.add(secret());
        return sessions.getLast();
    }

    synchronized void checkSession(Request request) throws Problem {
        String given = request.header("Authorization");
        sessions.addLast(sessions.stream()
                .filter(session -> same("Bearer " + session, given))
                .findFirst()
                .orElseThrow(RequestGuard::unknown));
    }

    private static boolean same(String secret, String given) {
        return MessageDigest.isEqual(secret.getBytes(UTF_8), given.getBytes(UTF_8));
    }

    private static Problem unknown() {
        return new Problem(Problem.Kind.SESSION, "open the URL that binnacle console printed when it last started");
    }
}
