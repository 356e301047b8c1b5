package io.binnacle.member.safety.autopilot.space;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * How the bytes in use have changed within the last hour. Compactions make a sawtooth of them, so it compares the
 * lowest point of the older half with that of the newer half. Owned by one thread.
 */
final class UsageTrend {

    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int POINTS_MIN = 6;
    private static final int POINTS_MAX = 360;

    private record Point(long nanos, long bytes) {}

    private final ArrayDeque<Point> points = new ArrayDeque<>();
    private long bytesPerHour;
    private Duration span = Duration.ZERO;

    /** Takes a point, unless the last one is recent. */
    void add(long nanos, long bytes) {
        if (!points.isEmpty() && nanos - points.getLast().nanos() < STEP_NANOS) return;
        if (points.size() == POINTS_MAX) points.removeFirst();
        points.addLast(new Point(nanos, bytes));
        if (points.size() < POINTS_MIN) return;
        List<Point> all = List.copyOf(points);
        int half = all.size() / 2;
        long growth = lowest(all.subList(half, all.size())) - lowest(all.subList(0, half));
        long apartNanos = all.get(half).nanos() - all.getFirst().nanos();
        bytesPerHour = (long) ((double) growth * TimeUnit.HOURS.toNanos(1) / apartNanos);
        span = Duration.ofNanos(nanos - all.getFirst().nanos());
    }

    private static long lowest(List<Point> some) {
        return some.stream().mapToLong(Point::bytes).min().orElseThrow();
    }

    long bytesPerHour() {
        return bytesPerHour;
    }

    /** Over how long it was measured; zero if it is not known yet. */
    Duration span() {
        return span;
    }
}
