package io.binnacle.base;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * How much of a resource its users may hold together, such as connections or bytes. Thread-safe. Listeners run on the
 * thread that takes or gives, and must not block.
 */
public final class SharedBudget {

    private final long max;
    private final LongSupplier heldElsewhere;
    private final AtomicLong used = new AtomicLong();
    private final List<Runnable> reached = new CopyOnWriteArrayList<>();
    private final List<Runnable> freed = new CopyOnWriteArrayList<>();

    /** An unused budget of this positive size. */
    public SharedBudget(long max) {
        this(max, () -> 0);
    }

    /** A budget of which a part is held by someone who neither takes nor gives, and so tells no listener. */
    public SharedBudget(long max, LongSupplier heldElsewhere) {
        this.heldElsewhere = heldElsewhere;
        Check.that(max > 0, "a budget must be positive");
        this.max = max;
    }

    /** Takes the amount if it fits. */
    public boolean tryTake(long amount) {
        for (long before = used.get(); amount <= max - before - heldElsewhere.getAsLong(); before = used.get()) {
            if (used.compareAndSet(before, before + amount)) return true;
        }
        reach();
        return false;
    }

    /** Tells the listeners that someone was turned away. */
    public void reach() {
        reached.forEach(Runnable::run);
    }

    /** Takes an amount that is in use already, even beyond the limit. */
    public void take(long amount) {
        if (used.addAndGet(amount) >= max) reach();
    }

    /** Gives back an amount that was taken. */
    public void give(long amount) {
        long before = used.getAndAdd(-amount);
        if (before >= max && before - amount < max) freed.forEach(Runnable::run);
    }

    public boolean hasRoom() {
        return used() < max;
    }

    public long used() {
        return used.get() + heldElsewhere.getAsLong();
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
