package io.binnacle.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import io.binnacle.base.url.IpLiterals;
import io.binnacle.console.source.Problem;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.HostNames;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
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
final class Gate {
    private static final int SECRET_BYTES = 32;
    private static final int SESSIONS_MAX = 256;
    private static final Pattern HOST = Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)]|([\\w.-]+))(?::[0-9]{1,5})?");

    private final SecureRandom random = new SecureRandom();
    private final String token = secret();
    private final @Nullable Supplier<CertifiedKey> key;

    /** The one used longest ago comes first. */
    private final LinkedHashSet<String> sessions = new LinkedHashSet<>();

    /** Takes the certificate that is served, if there is one. */
    Gate(@Nullable Supplier<CertifiedKey> key) {
        this.key = key;
    }

    String token() {
        return token;
    }

    private String secret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** Refuses a name that somebody else could have pointed at this address. Any port will do, for tunnels. */
    void checkHost(Headers headers) throws Problem {
        List<String> hosts = headers.getOrDefault("Host", List.of());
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

    /** Refuses what a browser sends for a page from elsewhere. */
    void checkOrigin(Headers headers) throws Problem {
        String own = (key == null ? "http://" : "https://") + headers.getFirst("Host");
        if (headers.getOrDefault("Origin", List.of()).stream().allMatch(own::equalsIgnoreCase)
                && headers.getOrDefault("Sec-Fetch-Site", List.of()).stream().allMatch("same-origin"::equals)) {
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

    synchronized void checkSession(Headers headers) throws Problem {
        String given = Objects.requireNonNullElse(headers.getFirst("Authorization"), "");
        sessions.addLast(sessions.stream()
                .filter(session -> same("Bearer " + session, given))
                .findFirst()
                .orElseThrow(Gate::unknown));
    }

    private static boolean same(String secret, String given) {
        return MessageDigest.isEqual(secret.getBytes(UTF_8), given.getBytes(UTF_8));
    }

    private static Problem unknown() {
        return new Problem(Problem.Kind.SESSION, "open the URL that binnacle console printed when it last started");
    }
}
