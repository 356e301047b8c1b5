package io.binnacle.prove.incidents;

import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Acknowledged;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Sends fifty requests a second to the members in turn, without waiting for responses: puts of new keys, and reads of
 * one known value. Like a client with all endpoints, it tries the next member if one is unavailable. Thread-safe.
 */
final class PacedRequests implements AutoCloseable {
    static final String KNOWN_KEY = "/registry/leases/known";
    /** Begins the known value, and occurs nowhere else in a database. */
    static final String MARK = "the known value";

    static final String KNOWN_VALUE = MARK + "-".repeat(8192);

    private static final String PREFIX = "/registry/leases/load/";
    private static final Duration PERIOD = Duration.ofMillis(20);
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final Duration HEALTHY_FOR = Duration.ofSeconds(2);
    private static final Duration MEDIAN_PUT_MAX = Duration.ofMillis(200);
    /** A gap between acknowledged puts counts as an outage if it is longer than this. */
    private static final Duration GAP_MAX = Duration.ofMillis(500);

    private static final int UNAVAILABLE = 14;

    /** A request that has ended. */
    record Request(long sentNanos, long endedNanos, boolean put, Result result) {}

    enum Result {
        DONE,
        /** Answered, but after the deadline. */
        LATE,
        FAILED,
        WRONG
    }

    private final List<EtcdClient> members;
    private final Queue<Request> ended = new ConcurrentLinkedQueue<>();
    private final Acknowledged written = new Acknowledged(PREFIX);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread pacer;
    private volatile boolean stopping;

    PacedRequests(List<String> addresses) {
        members = addresses.stream()
                .map(address -> EtcdClient.impatient(address, DEADLINE))
                .toList();
        members.forEach(EtcdClient::awaitReads);
        pacer = Thread.ofVirtual().start(this::pace);
    }

    private void pace() {
        long began = System.nanoTime();
        for (int sent = 0; !stopping; sent++) {
            int number = sent;
            threads.execute(() -> ended.add(send(number)));
            Waiting.pause(PERIOD.multipliedBy(sent + 1L).minusNanos(System.nanoTime() - began));
        }
    }

    private Request send(int number) {
        long sent = System.nanoTime();
        boolean put = number % 2 == 0;
        Result result = Result.FAILED;
        for (int tried = 0; tried < members.size(); tried++) {
            EtcdClient member = members.get((number + tried) % members.size());
            CallResult<?> answer = put ? member.put(PREFIX + number, "v") : member.get(KNOWN_KEY);
            boolean late = System.nanoTime() - sent > DEADLINE.toNanos();
            if (!(answer instanceof CallResult.Failed<?> failed)) {
                if (answer.orThrow() instanceof PutResponse done) written.add(PREFIX + number, done);
                result = answer.orThrow() instanceof RangeResponse read && !isRight(read)
                        ? Result.WRONG
                        : late ? Result.LATE : Result.DONE;
                break;
            }
            if (late || (failed.code() != UNAVAILABLE && !failed.message().contains("for learner"))) break;
            member.reconnect();
        }
        return new Request(sent, System.nanoTime(), put, result);
    }

    static boolean isRight(RangeResponse read) {
        return read.getKvsCount() == 1 && read.getKvs(0).getValue().equals(Kv.bytes(KNOWN_VALUE));
    }

    /**
     * Whether every request succeeded for two seconds, and most puts were quick. That window ends one request deadline
     * before now, so a request that hung in it has already failed.
     *
     * @param sinceNanos what was sent before does not count
     */
    boolean isHealthy(long sinceNanos) {
        long from = System.nanoTime() - DEADLINE.plus(HEALTHY_FOR).toNanos();
        if (from - sinceNanos < 0) return false;
        List<Request> recent = since(from);
        long due = recent.stream()
                .filter(each -> each.sentNanos() - from < HEALTHY_FOR.toNanos())
                .count();
        long[] puts = recent.stream()
                .filter(Request::put)
                .mapToLong(each -> each.endedNanos() - each.sentNanos())
                .sorted()
                .toArray();
        return due >= HEALTHY_FOR.dividedBy(PERIOD) * 9 / 10
                && recent.stream().allMatch(each -> each.result() == Result.DONE)
                && puts[puts.length / 2] < MEDIAN_PUT_MAX.toNanos();
    }

    private List<Request> since(long nanos) {
        return ended.stream().filter(each -> each.sentNanos() - nanos >= 0).toList();
    }

    long count(long sinceNanos, Result... results) {
        return since(sinceNanos).stream()
                .filter(each -> List.of(results).contains(each.result()))
                .count();
    }

    /** The time that 99 of 100 requests stayed within, failed ones included. */
    Duration p99(long sinceNanos) {
        long[] nanos = since(sinceNanos).stream()
                .mapToLong(each -> each.endedNanos() - each.sentNanos())
                .sorted()
                .toArray();
        return Duration.ofNanos(nanos[nanos.length * 99 / 100]);
    }

    /** The sum of the times in which no member acknowledged a put. */
    Duration outage(long sinceNanos) {
        long last = sinceNanos;
        long nanos = 0;
        for (long time : ended.stream()
                .filter(each -> each.put() && each.result() != Result.FAILED)
                .mapToLong(Request::endedNanos)
                .filter(time -> time - sinceNanos > 0)
                .sorted()
                .toArray()) {
            if (time - last > GAP_MAX.toNanos()) nanos += time - last;
            last = time;
        }
        long lastSent =
                since(sinceNanos).stream().mapToLong(Request::sentNanos).max().orElse(last);
        return Duration.ofNanos(nanos + (lastSent - last > GAP_MAX.toNanos() ? lastSent - last : 0));
    }

    /** How many acknowledged puts at least one of these members lacks. Call after {@link #stop}. */
    long lost(List<EtcdClient> serving) {
        return serving.stream()
                .flatMap(member -> written.lost(member).stream())
                .distinct()
                .count();
    }

    /** Sends no more, and waits for what was sent. */
    void stop() {
        stopping = true;
        Waiting.until("the load's end", DEADLINE.multipliedBy(10), () -> !pacer.isAlive());
        threads.close();
    }

    @Override
    public void close() {
        stop();
        members.forEach(EtcdClient::close);
    }
}
