package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.RpcMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class GiveWayTest {

    @AutoClose
    private final TestServer server = new TestServer();

    @Test
    void longStepsRunInOrderLetOtherWorkPassAndSurviveAFailure() throws Exception {
        List<Integer> done = new ArrayList<>();
        CompletableFuture<Integer> passedAfter = new CompletableFuture<>();
        CompletableFuture<List<Integer>> all = new CompletableFuture<>();
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        try (RpcLoops loops = RpcLoops.start(1, "steps-loop", failure::complete)) {
            Loop loop = loops.loops().getFirst();
            loop.execute(() -> {
                loop.giveWay(() -> {
                    loop.execute(() -> passedAfter.complete(done.size()));
                    throw new IllegalStateException("one step fails");
                });
                IntStream.range(0, 20)
                        .forEach(step -> loop.giveWay(() -> {
                            spin(loop, 200_000);
                            done.add(step);
                        }));
                loop.giveWay(() -> loop.giveWay(() -> all.complete(List.copyOf(done))));
            });

            assertThat(all.get(1, TimeUnit.MINUTES)).hasSize(20).isSorted();
            assertThat(passedAfter.get(1, TimeUnit.MINUTES)).isLessThanOrEqualTo(1);
            assertThat(failure.get(1, TimeUnit.MINUTES)).hasMessage("one step fails");
        }
    }

    @Test
    void tasksThatKeepComingLetSocketsAndTimersPass() throws Exception {
        CompletableFuture<Integer> passedAfter = new CompletableFuture<>();
        try (RpcLoops loops = RpcLoops.start(1, "tasks-loop", passedAfter::completeExceptionally)) {
            Loop loop = loops.loops().getFirst();
            loop.execute(new Runnable() {
                int runs;

                @Override
                public void run() {
                    if (runs++ == 0) loop.schedule(() -> passedAfter.complete(runs), 0);
                    spin(loop, 10_000);
                    if (!passedAfter.isDone()) loop.execute(this);
                }
            });

            assertThat(passedAfter.get(1, TimeUnit.MINUTES)).isLessThan(10_000);
        }
    }

    @Test
    void aBurstOfOneConnectionRunsInOrderAndLetsAnotherConnectionPass() throws Exception {
        List<Call> calls = new ArrayList<>();
        List<Integer> done = new ArrayList<>();
        CompletableFuture<List<Integer>> all = new CompletableFuture<>();
        CompletableFuture<Integer> passedAfter = new CompletableFuture<>();
        RpcMethod gathered = TestServer.unary("Gathered", (call, message) -> calls.add(call));
        RpcMethod barrier = TestServer.unary("Barrier", (light, message) -> {
            for (Call each : calls) {
                each.loop().inSlice(() -> {
                    spin(each.loop(), 2_000_000);
                    done.add(calls.indexOf(each));
                    if (done.size() == calls.size()) all.complete(List.copyOf(done));
                });
            }
            light.loop().inSlice(() -> passedAfter.complete(done.size()));
        });
        RawClient heavy = server.serve(TestServer.ECHO, gathered, barrier).client();
        for (int stream = 1; stream < 120; stream += 2) heavy.call(stream, "/test.Test/Gathered", 1);
        heavy.expectEcho(121, 1);
        RawClient light = server.client();
        light.call(1, "/test.Test/Barrier", 1);
        light.flush();

        assertThat(passedAfter.get(1, TimeUnit.MINUTES)).isBetween(16, 20); // a slice begins with the sixteenth
        assertThat(all.get(1, TimeUnit.MINUTES)).hasSize(60).isSorted();
    }

    @Test
    void noMoreThan256PiecesOfABurstWait() throws Exception {
        NettyLoop loop = server.loops.at(0);
        List<Integer> done = new ArrayList<>();
        Supplier<List<Integer>> addAll = () -> {
            TimeSlices slices = new TimeSlices(loop);
            IntStream.range(0, 1000).forEach(piece -> {
                slices.add(() -> done.add(piece));
                if (piece == 20) spin(loop, 11_000_000); // the slice
            });
            return List.copyOf(done);
        };

        assertThat(CompletableFuture.supplyAsync(addAll, loop::execute).get(1, TimeUnit.MINUTES))
                .hasSize(1000 - 256)
                .isSorted();
    }

    private static void spin(Loop loop, long nanos) {
        long began = loop.nanoTime();
        while (loop.nanoTime() - began < nanos) Thread.onSpinWait();
    }

    @Test
    void aConnectionHasABacklogOnceAMebibyteIsQueuedForIt() throws Exception {
        var backlogs = new LinkedBlockingQueue<Boolean>();
        RpcMethod large = TestServer.unary("Large", (call, message) -> {
            backlogs.add(call.loop().hasBacklog());
            call.reply(Bytes.of(new byte[600_000]));
        });
        RawClient client = server.serve(large).client();
        for (int stream = 1; stream <= 5; stream += 2) client.call(stream, "/test.Test/Large", 1);
        client.flush();
        assertThat(List.of(backlogs.take(), backlogs.take(), backlogs.take())).containsExactly(false, false, true);
    }
}
