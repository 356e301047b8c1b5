package io.binnacle.client.dns;

import io.binnacle.base.url.IpLiterals;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.config.ResolvConfResolverConfigProvider;

/**
 * Resolver configuration: which servers to query and which names to try (resolv.conf(5)).
 *
 * @param servers the name servers, in order
 * @param search the domains to append to a name, each with a trailing dot
 * @param dotsMin a name with at least this many dots is first tried as is
 * @param timeoutMillis the timeout for one response
 * @param attempts the number of passes over the server list
 * @param rotate whether each name starts with the next server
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
     * Parses the lines of the file. dnsjava knows only the option {@code ndots}.
     *
     * @param hostName supplies the search domain if the file specifies none
     */
    public static ResolverSettings of(List<String> lines, String hostName) {
        String text = lines.stream().filter(ResolverSettings::isUsable).collect(Collectors.joining("\n"));
        var file = new ResolvConfResolverConfigProvider() {
            {
                try {
                    parseResolvConf(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        List<InetSocketAddress> servers = file.servers().stream()
                .filter(server -> !server.isUnresolved())
                .limit(SERVERS_MAX)
                .toList();
        if (servers.isEmpty()) {
            servers = Stream.of("127.0.0.1", "::1")
                    .map(host -> new InetSocketAddress(host, PORT))
                    .toList();
        }
        List<String> search = file.searchPaths().stream()
                .map(Name::toString)
                .filter(domain -> !domain.equals("."))
                .toList();
        String ownDomain = DomainName.relative(hostName.replaceFirst("[^.]*\\.?", ""));
        if (search.isEmpty() && !ownDomain.isEmpty()) search = List.of(ownDomain + ".");
        List<String> options = lines.stream()
                .filter(line -> line.startsWith("options"))
                .flatMap(line -> words(line).stream())
                .toList();
        return new ResolverSettings(
                servers,
                search,
                file.ndots(),
                number(options, "timeout:", 5, SECONDS_MAX) * 1_000,
                number(options, "attempts:", 2, ATTEMPTS_MAX),
                options.contains("rotate"),
                Stream.of("use-vc", "usevc", "tcp").anyMatch(options::contains));
    }

    /** Go skips a name server without an address. dnsjava would throw if the word is missing, and look a name up. */
    private static boolean isUsable(String line) {
        List<String> words = words(line);
        return !words.getFirst().equals("nameserver")
                || (words.size() > 1 && IpLiterals.parseOrNull(words.get(1).replaceFirst("%.*", "")) != null);
    }

    static List<String> words(String line) {
        return List.of(line.strip().split("\\s+", -1));
    }

    private static int number(List<String> options, String name, int usual, int max) {
        return options.reversed().stream()
                .filter(option -> option.matches(name + "\\d{1,9}"))
                .map(option -> Math.clamp(Integer.parseInt(option.substring(name.length())), 1, max))
                .findFirst()
                .orElse(usual);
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
