package io.binnacle.client.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringTokenizer;

/**
 * Who is asked for names, and which names (resolv.conf(5)).
 *
 * @param servers name servers, the first one first
 * @param search domains that are put behind a name, each with a dot at its end
 * @param dotsMin a name with so many dots is first asked for as it is
 * @param timeoutMillis how long one answer may take
 * @param attempts how often all servers are asked
 * @param rotate whether each name begins with another server
 * @param streamOnly whether datagrams are not used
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
    private static final int SEARCH_MAX = 32; // Kubernetes writes no more
    private static final int DOTS_MAX = 15;
    private static final int SECONDS_MAX = 30;
    private static final int ATTEMPTS_MAX = 5;

    /** Those of this machine. */
    public static ResolverSettings ofSystem() {
        return of(lines(Path.of("/etc/resolv.conf")), String.join("", lines(Path.of("/proc/sys/kernel/hostname"))));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return List.of(); // then what the C library does without the file
        }
    }

    /**
     * Reads the lines of the file; those that say nothing useful are passed over.
     *
     * @param hostName whose domain is searched where the lines name none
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
                            default -> {} // nothing that matters here
                        }
                    }
                }
                default -> {} // nor this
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

    private static List<String> words(String line) {
        StringTokenizer words = new StringTokenizer(line, " \t\r\n");
        List<String> all = new ArrayList<>();
        while (words.hasMoreTokens()) all.add(words.nextToken());
        return all;
    }

    private static void addServer(String address, List<InetSocketAddress> servers) {
        if (servers.size() == SERVERS_MAX) return;
        try {
            servers.add(new InetSocketAddress(InetAddress.ofLiteral(address), PORT));
        } catch (IllegalArgumentException _) {
            // A name: who should be asked for it?
        }
    }

    private static List<String> rooted(List<String> domains) {
        return domains.stream()
                .map(domain -> domain.endsWith(".") ? domain : domain + ".")
                .filter(domain -> !domain.equals("."))
                .limit(SEARCH_MAX)
                .toList();
    }

    /** The digits behind the colon, as far as they go. */
    private static int number(String option, int min, int max) {
        int value = 0;
        for (int at = option.indexOf(':') + 1;
                at < option.length() && Character.digit(option.charAt(at), 10) >= 0 && value <= max;
                at++) {
            value = value * 10 + Character.digit(option.charAt(at), 10);
        }
        return Math.clamp(value, min, max);
    }

    /** The names to ask for in turn, each with a dot at its end. */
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
