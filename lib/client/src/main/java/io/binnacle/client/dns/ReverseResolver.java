package io.binnacle.client.dns;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.Lookups.Found;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Finds all names of an address, where the JDK gives only the first: those in the hosts file with their aliases, or
 * else its PTR records. Blocking and not thread-safe.
 */
public final class ReverseResolver {
    private static final long LOOKUP_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final List<String> hosts;
    private final boolean serversFirst;
    private final NameServers servers;

    /** Takes the lines of {@code /etc/hosts} and {@code /etc/nsswitch.conf}. */
    ReverseResolver(List<String> hosts, List<String> sources, ResolverSettings settings, RandomGenerator random) {
        this.hosts = hosts;
        this.serversFirst =
                sources.stream().anyMatch(line -> line.matches("\\s*hosts:[^#]*\\bdns\\b[^#]*\\bfiles\\b.*"));
        this.servers = new NameServers(settings, random);
    }

    /**
     * The names of an address, without trailing dots, by this machine's settings as they are now. If neither source
     * has one, the system's resolver is asked, which may know further sources.
     */
    public static Found<String> namesOf(InetAddress address) {
        Found<String> found = new ReverseResolver(
                        ResolverSettings.lines("/etc/hosts"),
                        ResolverSettings.lines("/etc/nsswitch.conf"),
                        ResolverSettings.ofSystem(),
                        new SecureRandom())
                .lookUp(address);
        if (!found.values().isEmpty()) return found;
        // a fresh object, since each one remembers its name
        String name = IpLiterals.parse(IpLiterals.format(address)).getCanonicalHostName();
        return IpLiterals.parseOrNull(name) == null ? Found.of(List.of(DomainName.relative(name))) : found;
    }

    Found<String> lookUp(InetAddress address) {
        List<String> listed = listed(address);
        if (!serversFirst && !listed.isEmpty()) return Found.of(listed);
        String name = pointerName(address);
        NameServers.Outcome outcome = servers.ask(name, DnsQuery.PTR, System.nanoTime() + LOOKUP_NANOS_MAX);
        DnsResponse answer = outcome.answer();
        if (answer == null) {
            return listed.isEmpty() ? Found.none("lookup " + name + outcome.trouble()) : Found.of(listed);
        }
        List<String> names = answer.names().stream()
                .filter(DomainName::isValid)
                .map(DomainName::relative)
                .toList();
        return names.isEmpty()
                ? Found.none("lookup " + name + ": DNS response contained records which contain invalid names")
                : new Found<>(names, "", TimeUnit.SECONDS.toNanos(answer.lifeSeconds()));
    }

    private List<String> listed(InetAddress address) {
        List<String> names = new ArrayList<>();
        for (String line : hosts) {
            int comment = line.indexOf('#');
            List<String> words = ResolverSettings.words(comment < 0 ? line : line.substring(0, comment));
            if (words.isEmpty() || !address.equals(IpLiterals.parseOrNull(words.getFirst()))) continue;
            for (String name : words.subList(1, words.size())) names.add(DomainName.relative(name));
        }
        return names;
    }

    /** The name that holds an address's PTR records (RFC 1035 §3.5, RFC 3596 §2.5). */
    private static String pointerName(InetAddress address) {
        byte[] bytes = address.getAddress();
        StringBuilder name = new StringBuilder();
        for (int at = bytes.length - 1; at >= 0; at--) {
            int value = bytes[at] & 0xff;
            name.append(bytes.length == 4 ? value + "." : "%x.%x.".formatted(value & 0xf, value >> 4));
        }
        return name + (bytes.length == 4 ? "in-addr.arpa." : "ip6.arpa.");
    }
}
