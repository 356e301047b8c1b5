package io.binnacle.client.dns;

import io.binnacle.client.dns.Answer.Garbled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Finds a service's servers through SRV records (RFC 2782). {@link ResolverSettings} determines the names to try, the
 * servers to query and the number of attempts. Blocking and not thread-safe.
 */
public final class SrvResolver implements SrvRecords {
    private static final long LOOKUP_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);
    private static final int IDS = 1 << 16;

    private final ResolverSettings settings;
    private final RandomGenerator random;
    private int turn;

    /**
     * Creates a resolver with the given settings.
     *
     * @param random used for query ids, which should be unpredictable, and for ordering records
     */
    public SrvResolver(ResolverSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    /** Creates a resolver configured by this machine's {@code /etc/resolv.conf}. */
    public static SrvResolver ofSystem() {
        return new SrvResolver(ResolverSettings.ofSystem(), new SecureRandom());
    }

    @Override
    public List<SrvRecord> lookUp(String service, String domain) throws LookupFailure {
        String name = "_" + service + "._tcp." + domain;
        String failure = "lookup " + name + ": no such host";
        long end = System.nanoTime() + LOOKUP_NANOS_MAX;
        for (String candidate : DomainName.isValid(name) ? settings.candidates(name) : List.<String>of()) {
            Outcome outcome = ask(candidate, end);
            if (outcome.trouble().isEmpty()) {
                if (outcome.records().stream().allMatch(record -> DomainName.isValid(record.target()))) {
                    return ordered(outcome.records());
                }
                throw new LookupFailure(
                        "lookup " + domain + ": DNS response contained records which contain invalid names");
            }
            failure = "lookup " + name + outcome.trouble();
        }
        throw new LookupFailure(failure);
    }

    /**
     * The result of looking up one name.
     *
     * @param trouble the error; empty if records were found
     */
    private record Outcome(List<SrvRecord> records, String trouble) {}

    /** Queries the servers in turn until one gives a definitive answer. */
    private Outcome ask(String name, long end) {
        List<InetSocketAddress> servers = settings.servers();
        int first = settings.rotate() ? turn++ : 0;
        String trouble = ": i/o timeout";
        for (int at = 0; at < settings.attempts() * servers.size() && System.nanoTime() - end < 0; at++) {
            InetSocketAddress server = servers.get(Math.floorMod(first + at, servers.size()));
            String said = " on " + Exchange.address(server.getAddress(), server.getPort()) + ": ";
            try {
                byte[] message = new Exchange(server, settings.timeoutMillis())
                        .ask(new Question(random.nextInt(IDS), name), settings.streamOnly());
                Answer answer = Answer.of(message);
                if (answer.code() == Answer.NO_SUCH_NAME
                        || (answer.code() == 0 && answer.records().isEmpty() && !answer.lame())) {
                    return new Outcome(List.of(), said + "no such host"); // other servers would say the same
                }
                if (answer.code() == 0 && !answer.lame()) return new Outcome(answer.records(), "");
                trouble = said + (answer.lame() && answer.code() == 0 ? "lame referral" : "server misbehaving");
            } catch (Garbled _) {
                trouble = said + "cannot unmarshal DNS message";
            } catch (IOException unanswered) {
                trouble = said + unanswered.getMessage();
            }
        }
        return new Outcome(List.of(), trouble);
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
