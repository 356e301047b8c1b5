package io.binnacle.client.dns;

import io.binnacle.base.url.IpLiterals;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;

/**
 * Asks the name servers in turn until one gives a definitive answer. dnsjava's own lookup does not say which server
 * answered, and etcd's errors do. Blocking.
 */
record NameServers(ResolverSettings settings) {
    /** Shared by the process, as in Go, since each reverse lookup has its own resolver. */
    private static final AtomicInteger TURN = new AtomicInteger();

    /**
     * The result of looking up one name.
     *
     * @param records those of the type that was asked for
     * @param lifeSeconds the shortest time to live in the answer
     * @param trouble if there are no records, the part of the error message that follows the name
     */
    record Outcome(List<Record> records, long lifeSeconds, String trouble) {}

    /** Asks for the records of one type of a valid name with a trailing dot. Sends no query after {@code endNanos}. */
    Outcome ask(String name, int type, long endNanos) {
        List<InetSocketAddress> servers = settings.servers();
        int first = settings.rotate() ? Math.floorMod(TURN.getAndIncrement(), servers.size()) : 0;
        String trouble = ": i/o timeout";
        for (int at = 0; at < settings.attempts() * servers.size() && System.nanoTime() - endNanos < 0; at++) {
            InetSocketAddress server = servers.get((first + at) % servers.size());
            String host = IpLiterals.format(server.getAddress());
            String said = " on " + (host.contains(":") ? "[" + host + "]" : host) + ":" + server.getPort() + ": ";
            try {
                Message response = send(server, name, type);
                List<Record> answer = response.getSection(Section.ANSWER);
                List<Record> found =
                        answer.stream().filter(each -> each.getType() == type).toList();
                boolean lame = answer.isEmpty()
                        && !response.getHeader().getFlag(Flags.AA)
                        && !response.getHeader().getFlag(Flags.RA);
                boolean success = response.getRcode() == Rcode.NOERROR;
                if (success && !found.isEmpty()) {
                    return new Outcome(
                            found,
                            answer.stream().mapToLong(Record::getTTL).min().orElseThrow(),
                            "");
                }
                if (response.getRcode() == Rcode.NXDOMAIN || (success && !lame)) {
                    return new Outcome(List.of(), 0, said + "no such host"); // other servers would say the same
                }
                trouble = said + (success ? "lame referral" : "server misbehaving");
            } catch (IOException unanswered) {
                trouble = said
                        + (unanswered instanceof PortUnreachableException
                                ? "connection refused"
                                : unanswered.getMessage());
            }
        }
        return new Outcome(List.of(), 0, trouble);
    }

    private Message send(InetSocketAddress server, String name, int type) throws IOException {
        var resolver = new SimpleResolver(server);
        resolver.setTimeout(Duration.ofMillis(settings.timeoutMillis()));
        resolver.setTCP(settings.streamOnly());
        return resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)));
    }
}
