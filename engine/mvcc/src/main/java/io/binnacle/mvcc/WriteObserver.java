package io.binnacle.mvcc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.base.Bytes;

/** Sees the operations that a {@link KvExecutor} carries out, in their order. Called on the apply thread. */
public interface WriteObserver {
    /** The outermost transaction has chosen its branch. */
    default void branched(boolean succeeded) {}

    default void put(Bytes key, long lease) {}

    default void deleted(DeleteRange request, long count) {}
}
