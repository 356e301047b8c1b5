package io.binnacle.client.dns;

import io.binnacle.client.dns.DnsResponse.Garbled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Asks the configured name servers in turn until one gives a definitive answer. Blocking and not thread-safe. */
final class NameServers {
    private static final int IDS = 1 << 16;

    private final ResolverSettings settings;
    private final RandomGenerator random;
    private int turn;

    /**
     * The result of looking up one name.
     *
     * @param answer null unless records were found
     * @param trouble if none were found, the part of the error message that follows the name
     */
    record Outcome(@Nullable DnsResponse answer, String trouble) {}

    NameServers(ResolverSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    /** Asks for a name's records of one type. No query is sent after {@code endNanos}. */
    Outcome ask(String name, int type, long endNanos) {
        List<InetSocketAddress> servers = settings.servers();
        int first = settings.rotate() ? turn++ : 0;
        String trouble = ": i/o timeout";
        for (int at = 0; at < settings.attempts() * servers.size() && System.nanoTime() - endNanos < 0; at++) {
            InetSocketAddress server = servers.get(Math.floorMod(first + at, servers.size()));
            String said = " on " + DnsExchange.address(server.getAddress(), server.getPort()) + ": ";
            try {
                byte[] message = new DnsExchange(server, settings.timeoutMillis())
                        .ask(new DnsQuery(random.nextInt(IDS), name, type), settings.streamOnly());
                DnsResponse answer = DnsResponse.of(message);
                boolean empty = (type == DnsQuery.SRV ? answer.records() : answer.names()).isEmpty();
                if (answer.code() == DnsResponse.NO_SUCH_NAME || (answer.code() == 0 && empty && !answer.lame())) {
                    return new Outcome(null, said + "no such host"); // other servers would say the same
                }
                if (answer.code() == 0 && !answer.lame()) return new Outcome(answer, "");
                trouble = said + (answer.lame() && answer.code() == 0 ? "lame referral" : "server misbehaving");
            } catch (Garbled failed) {
                trouble = said + "cannot unmarshal DNS message";
            } catch (IOException unanswered) {
                trouble = said + unanswered.getMessage();
            }
        }
        return new Outcome(null, trouble);
    }
}
