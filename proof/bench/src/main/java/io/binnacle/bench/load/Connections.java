package io.binnacle.bench.load;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Several connections, used in turn. */
public final class Connections implements AutoCloseable {

    private final List<Connection> all;

    public Connections(List<Connection> all) {
        this.all = all;
    }

    /** Several connections to one server. */
    public static Connections to(int port, int count) {
        return new Connections(
                Stream.generate(() -> Connection.to(port)).limit(count).toList());
    }

    /** One connection for a paced load to each of several servers. */
    public static Connections paced(List<Integer> ports) {
        return new Connections(ports.stream().map(Connection::paced).toList());
    }

    /** One connection with TLS to each of several servers; see {@link Connection#secure}. */
    public static Connections secure(List<Integer> ports, Path certificates) throws IOException {
        List<Connection> all = new ArrayList<>();
        for (int port : ports) all.add(Connection.secure(port, certificates));
        return new Connections(all);
    }

    /** One client of a whole cluster. */
    static Connections balanced(List<Integer> ports) {
        return new Connections(List.of(Connection.balanced(ports)));
    }

    public int count() {
        return all.size();
    }

    /** The connection for any number, modulo the connection count. */
    public Connection of(long number) {
        return all.get((int) Math.floorMod(number, (long) all.size()));
    }

    @Override
    public void close() {
        for (Connection connection : all) connection.close();
    }
}
