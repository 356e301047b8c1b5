package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallLimiterTest {

    private final BlockingQueue<HttpExchange> arrived = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();

    @AutoClose
    private final TestServer server = new TestServer();

    private HttpClientCall open(NettyHttpClient client, int port, String path) {
        Collected answer = new Collected();
        var unused = answer.done.thenRun(() -> outcomes.add(answer.failure.isEmpty() ? path : path + " failed"));
        HttpTarget target = new HttpTarget(false, "127.0.0.1", port);
        return answer.get(client, server.loops.at(0), target, path, TimeUnit.SECONDS.toNanos(30));
    }

    @Test
    void requestsBeyondTheLimitWaitInOrderHoweverTheEarlierOnesEnd() throws IOException, InterruptedException {
        server.serve(arrived::add);

        NettyLoop loop = server.loops.at(0);
        NettyHttpClient client = new NettyHttpClient(server.loops, null, null, 1);
        List<HttpClientCall> calls = new ArrayList<>();
        for (int at = 0; at < 5; at++) calls.add(open(client, server.port(), "/" + at));
        loop.execute(calls.get(2)::abort);
        open(client, 66_000, "/other");
        assertThat(outcomes.take()).as("another server has its own turns").isEqualTo("/other failed");

        HttpExchange first = arrived.take();
        assertThat(server.running().connectionCount()).isEqualTo(1);
        loop.execute(() -> first.respond(204, Metadata.EMPTY, Bytes.EMPTY));
        assertThat(outcomes.take()).isEqualTo("/0");
        HttpExchange second = arrived.take();
        assertThat(second.remoteAddress()).isEqualTo(first.remoteAddress());
        loop.execute(second::abort);
        assertThat(outcomes.take()).isEqualTo("/1 failed");
        assertThat(arrived.take().path()).isEqualTo("/3");
        loop.execute(calls.get(3)::abort);
        assertThat(arrived.take().path()).isEqualTo("/4");
    }
}
