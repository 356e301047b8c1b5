package io.binnacle.client.dns;

import io.binnacle.base.url.IpLiterals;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringTokenizer;

/**
 * Resolver configuration: which servers to query and which names to try (resolv.conf(5)).
 *
 * @param servers the name servers, in order
 * @param search the domains to append to a name, each with a trailing dot
 * @param dotsMin a name with at least this many dots is first tried as is
 * @param timeoutMillis the timeout for one response
 * @param attempts the number of passes over the server list
 * @param rotate whether each name starts with a different server
 * @param streamOnly whether to use TCP only
 */
public record ResolverSettings(
        List<InetSocketAddress> servers,
        List<String> search,
        int dotsMin,
        int timeoutMillis,
        int attempts,
        boolean rotate,
        boolean streamOnly) {
    private static final int PORT = 53;
    private static final int SERVERS_MAX = 3;
    private static final int SEARCH_MAX = 32; // the most that Kubernetes writes
    private static final int DOTS_MAX = 15;
    private static final int SECONDS_MAX = 30;
    private static final int ATTEMPTS_MAX = 5;

    public static ResolverSettings ofSystem() {
        return of(lines("/etc/resolv.conf"), String.join("", lines("/proc/sys/kernel/hostname")));
    }

    static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            return List.of(); // use the C library's defaults
        }
    }

    /**
     * Parses the lines of the file, skipping any that are invalid or irrelevant.
     *
     * @param hostName supplies the search domain if the file specifies none
     */
    public static ResolverSettings of(List<String> lines, String hostName) {
        List<InetSocketAddress> servers = new ArrayList<>();
        List<String> search = List.of();
        int dotsMin = 1;
        int seconds = 5;
        int attempts = 2;
        boolean rotate = false;
        boolean streamOnly = false;
        for (String line : lines) {
            List<String> words = words(line);
            if (words.size() < 2 || line.startsWith(";") || line.startsWith("#")) continue;
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> addServer(values.getFirst(), servers);
                case "domain" -> search = rooted(values.subList(0, 1));
                case "search" -> search = rooted(values);
                case "options" -> {
                    for (String option : values) {
                        String name = option.substring(0, option.indexOf(':') + 1);
                        switch (name.isEmpty() ? option : name) {
                            case "ndots:" -> dotsMin = number(option, 0, DOTS_MAX);
                            case "timeout:" -> seconds = number(option, 1, SECONDS_MAX);
                            case "attempts:" -> attempts = number(option, 1, ATTEMPTS_MAX);
                            case "rotate" -> rotate = true;
                            case "use-vc", "usevc", "tcp" -> streamOnly = true;
                            default -> {} // irrelevant option
                        }
                    }
                }
                default -> {} // irrelevant directive
            }
        }
        if (servers.isEmpty()) {
            addServer("127.0.0.1", servers);
            addServer("::1", servers);
        }
        int dot = hostName.indexOf('.');
        if (search.isEmpty() && dot >= 0 && dot < hostName.length() - 1) {
            search = rooted(List.of(hostName.substring(dot + 1)));
        }
        return new ResolverSettings(
                List.copyOf(servers), search, dotsMin, seconds * 1_000, attempts, rotate, streamOnly);
    }

    static List<String> words(String line) {
        StringTokenizer words = new StringTokenizer(line, " \t\r\n");
        List<String> all = new ArrayList<>();
        while (words.hasMoreTokens()) all.add(words.nextToken());
        return all;
    }

    private static void addServer(String address, List<InetSocketAddress> servers) {
        if (servers.size() == SERVERS_MAX) return;
        try {
            servers.add(new InetSocketAddress(IpLiterals.parse(address), PORT));
        } catch (IllegalArgumentException invalid) {
            // Ignore a host name: there is no server to resolve it with.
        }
    }

    private static List<String> rooted(List<String> domains) {
        return domains.stream()
                .map(domain -> domain.endsWith(".") ? domain : domain + ".")
                .filter(domain -> !domain.equals("."))
                .limit(SEARCH_MAX)
                .toList();
    }

    /** Parses the leading digits after the colon. */
    private static int number(String option, int min, int max) {
        int value = 0;
        for (int at = option.indexOf(':') + 1;
                at < option.length() && Character.digit(option.charAt(at), 10) >= 0 && value <= max;
                at++) {
            value = value * 10 + Character.digit(option.charAt(at), 10);
        }
        return Math.clamp(value, min, max);
    }

    /** The names to try, in order, each with a trailing dot. */
    List<String> candidates(String name) {
        List<String> names = new ArrayList<>();
        if (name.endsWith(".")) {
            names.add(name);
        } else {
            for (String domain : search) names.add(name + "." + domain);
            names.add(name.chars().filter(each -> each == '.').count() >= dotsMin ? 0 : names.size(), name + ".");
        }
        names.removeIf(each ->
                !DomainName.isValid(each) || each.toLowerCase(Locale.ROOT).endsWith(".onion."));
        return names;
    }
}
