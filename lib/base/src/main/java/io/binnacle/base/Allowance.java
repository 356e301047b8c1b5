package io.binnacle.base;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How much of a resource its users may hold together, such as connections or bytes. Thread-safe. Listeners run on the
 * thread that takes or gives, and must not block.
 */
public final class Allowance {

    private final long max;
    private final AtomicLong used = new AtomicLong();
    private final List<Runnable> reached = new CopyOnWriteArrayList<>();
    private final List<Runnable> freed = new CopyOnWriteArrayList<>();

    /** An unused allowance of this positive size. */
    public Allowance(long max) {
        Check.that(max > 0, "an allowance must be positive");
        this.max = max;
    }

    /** Takes the amount if it fits. */
    public boolean tryTake(long amount) {
        for (long before = used.get(); amount <= max - before; before = used.get()) {
            if (used.compareAndSet(before, before + amount)) return true;
        }
        reached.forEach(Runnable::run);
        return false;
    }

    /** Takes an amount that is in use already, even beyond the limit. */
    public void take(long amount) {
        if (used.addAndGet(amount) >= max) reached.forEach(Runnable::run);
    }

    /** Gives back an amount that was taken. */
    public void give(long amount) {
        long before = used.getAndAdd(-amount);
        if (before >= max && before - amount < max) freed.forEach(Runnable::run);
    }

    public boolean hasRoom() {
        return used.get() < max;
    }

    public long used() {
        return used.get();
    }

    public long max() {
        return max;
    }

    /** Adds a listener for each {@link #tryTake} that fails and each {@link #take} that leaves no room. */
    public void onReached(Runnable listener) {
        reached.add(listener);
    }

    /** Adds a listener for each time that there is room again. */
    public void onFreed(Runnable listener) {
        freed.add(listener);
    }
}
