package io.binnacle.bench.load;

import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;

/** Sends one kind of request many times. Its creator must close it. */
public interface Load extends AutoCloseable {

    /** Sends the given number of requests and waits a bounded time for the responses. */
    LoadResult run(MeasuredServer server, long requests) throws IOException, InterruptedException;

    Method method();

    @Override
    default void close() {}
}
