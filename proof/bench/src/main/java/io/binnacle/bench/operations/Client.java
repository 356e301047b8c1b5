package io.binnacle.bench.operations;

import com.google.protobuf.MessageLite;
import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Connections;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.List;

/** The connection of one operation. Closing it ends that operation's streams. Not thread-safe. */
final class Client implements AutoCloseable {

    static final long SECONDS_MAX = 120;

    /** A saturating client's step has this many calls for each that is in flight. */
    private static final int WAVES = 5;

    final Site site;
    final MeasuredServer member;
    final Connection connection;
    private final Route route;

    Client(Site site, Route route) throws IOException, InterruptedException {
        this.site = site;
        this.route = route;
        this.member = site.entrance();
        this.connection = site.requiresLogins ? site.connect(route, member) : connect();
    }

    /** Another connection, which has made one call. The caller closes it. */
    Connection connect() throws IOException, InterruptedException {
        Connection other = site.connect(route, member);
        try {
            other.await(Request.probe(), SECONDS_MAX);
            return other;
        } catch (IOException failed) {
            other.close();
            throw failed;
        }
    }

    byte[] call(Request request) throws IOException, InterruptedException {
        return connection.await(request, SECONDS_MAX);
    }

    byte[] call(Method method, MessageLite.Builder request) throws IOException, InterruptedException {
        return call(Request.of(method, request));
    }

    /** A step that repeats one call, whose response must have at least so many bytes. */
    Operation.Step calls(Request request, long bytesMin) {
        return () -> requireBytes(call(request).length, bytesMin);
    }

    /** A step that keeps so many calls in flight, on keys that are drawn from so many. */
    Operation.Step saturates(Request request, int inFlight, long keys) {
        ClosedLoop load = ClosedLoop.random(new Connections(List.of(connection)), inFlight, request, keys);
        return () -> {
            LoadResult result = load.run(member, (long) WAVES * inFlight);
            if (result.failed() > 0) throw new IOException(result.firstFailure());
        };
    }

    static void requireBytes(long bytes, long bytesMin) throws IOException {
        if (bytes < bytesMin) throw new IOException("only " + bytes + " of at least " + bytesMin + " bytes arrived");
    }

    @Override
    public void close() {
        connection.close();
    }
}
