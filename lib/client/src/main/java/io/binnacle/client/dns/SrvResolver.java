package io.binnacle.client.dns;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Type;

/**
 * Finds a service's servers through SRV records (RFC 2782). {@link ResolverSettings} determines the names to try, the
 * servers to query and the number of attempts. Blocking and not thread-safe.
 */
public final class SrvResolver implements SrvRecords {
    private static final long LOOKUP_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

    private final ResolverSettings settings;
    private final RandomGenerator random;
    private final NameServers servers;

    /**
     * Creates a resolver with the given settings.
     *
     * @param random orders the records
     */
    public SrvResolver(ResolverSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
        this.servers = new NameServers(settings);
    }

    /** Creates a resolver configured by this machine's {@code /etc/resolv.conf}. */
    public static SrvResolver ofSystem() {
        return new SrvResolver(ResolverSettings.ofSystem(), new SplittableRandom());
    }

    @Override
    public List<SrvRecord> lookUp(String service, String domain) throws LookupFailure {
        String name = "_" + service + "._tcp." + domain;
        String failure = "lookup " + name + ": no such host";
        long end = System.nanoTime() + LOOKUP_NANOS_MAX;
        for (String candidate : DomainName.isValid(name) ? settings.candidates(name) : List.<String>of()) {
            NameServers.Outcome outcome = servers.ask(candidate, Type.SRV, end);
            List<SrvRecord> found = outcome.records().stream()
                    .map(SRVRecord.class::cast)
                    .map(srv -> new SrvRecord(
                            srv.getPriority(),
                            srv.getWeight(),
                            srv.getPort(),
                            srv.getTarget().toString()))
                    .toList();
            if (!found.isEmpty()) {
                if (found.stream().allMatch(record -> DomainName.isValid(record.target()))) return ordered(found);
                throw new LookupFailure(
                        "lookup " + domain + ": DNS response contained records which contain invalid names");
            }
            failure = "lookup " + name + outcome.trouble();
        }
        throw new LookupFailure(failure);
    }

    /** Orders records by priority, then by weighted random selection within each priority. */
    private List<SrvRecord> ordered(List<SrvRecord> records) {
        List<SrvRecord> left = new ArrayList<>(records);
        left.sort(Comparator.comparingInt(SrvRecord::priority).thenComparingInt(SrvRecord::weight));
        List<SrvRecord> ordered = new ArrayList<>();
        while (!left.isEmpty()) {
            int priority = left.getFirst().priority();
            int sum = 0;
            for (int at = 0; at < left.size() && left.get(at).priority() == priority; at++) {
                sum += left.get(at).weight();
            }
            int drawn = sum == 0 ? -1 : random.nextInt(sum);
            int chosen = 0;
            while (drawn >= left.get(chosen).weight()) {
                drawn -= left.get(chosen++).weight();
            }
            ordered.add(left.remove(chosen));
        }
        return ordered;
    }
}
