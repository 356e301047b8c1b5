package io.binnacle.client.dns;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.Lookups.Found;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Type;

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
    ReverseResolver(List<String> hosts, List<String> sources, ResolverSettings settings) {
        this.hosts = hosts;
        this.serversFirst =
                sources.stream().anyMatch(line -> line.matches("\\s*hosts:[^#]*\\bdns\\b[^#]*\\bfiles\\b.*"));
        this.servers = new NameServers(settings);
    }

    /**
     * The names of an address, without trailing dots, by this machine's settings as they are now. If neither source
     * has one, the system's resolver is asked, which may know further sources.
     */
    public static Found<String> namesOf(InetAddress address) {
        Found<String> found = new ReverseResolver(
                        ResolverSettings.lines("/etc/hosts"),
                        ResolverSettings.lines("/etc/nsswitch.conf"),
                        ResolverSettings.ofSystem())
                .lookUp(address);
        if (!found.values().isEmpty()) return found;
        // a fresh object, since each one remembers its name
        String name = IpLiterals.parse(IpLiterals.format(address)).getCanonicalHostName();
        return IpLiterals.parseOrNull(name) == null ? Found.of(List.of(DomainName.relative(name))) : found;
    }

    Found<String> lookUp(InetAddress address) {
        List<String> listed = listed(address);
        if (!serversFirst && !listed.isEmpty()) return Found.of(listed);
        String name = ReverseMap.fromAddress(address).toString();
        NameServers.Outcome outcome = servers.ask(name, Type.PTR, System.nanoTime() + LOOKUP_NANOS_MAX);
        if (outcome.records().isEmpty()) {
            return listed.isEmpty() ? Found.none("lookup " + name + outcome.trouble()) : Found.of(listed);
        }
        List<String> names = outcome.records().stream()
                .map(pointer -> ((PTRRecord) pointer).getTarget().toString())
                .filter(DomainName::isValid)
                .map(DomainName::relative)
                .toList();
        return names.isEmpty()
                ? Found.none("lookup " + name + ": DNS response contained records which contain invalid names")
                : new Found<>(names, "", TimeUnit.SECONDS.toNanos(outcome.lifeSeconds()));
    }

    private List<String> listed(InetAddress address) {
        List<String> names = new ArrayList<>();
        for (String line : hosts) {
            int comment = line.indexOf('#');
            List<String> words = ResolverSettings.words(comment < 0 ? line : line.substring(0, comment));
            if (!address.equals(IpLiterals.parseOrNull(words.getFirst()))) continue;
            for (String name : words.subList(1, words.size())) names.add(DomainName.relative(name));
        }
        return names;
    }
}
