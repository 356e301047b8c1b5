package io.binnacle.etcd;

import io.binnacle.io.Waker;
import org.jspecify.annotations.Nullable;

/**
 * A waker that can be handed out before its target thread exists. Until then waking is a no-op, because the thread
 * picks up all pending work when it starts.
 */
final class LateWaker implements Waker {

    private volatile @Nullable Waker target;

    void target(Waker waker) {
        target = waker;
    }

    @Override
    public void wake() {
        Waker waker = target;
        if (waker != null) waker.wake();
    }
}
