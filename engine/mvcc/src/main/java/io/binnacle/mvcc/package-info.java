/**
 * The multi-version store that serves a member's key-value requests.
 *
 * <p>Entry points: {@link io.binnacle.mvcc.MvccStore} (restore, write transactions, views, compaction, hashes),
 * {@link io.binnacle.mvcc.KvExecutor} (turns decoded requests into encoded response bodies),
 * {@link io.binnacle.mvcc.WriteAnswer} (reads the pairs that a write returns, after its entry) and
 * {@link io.binnacle.mvcc.RequestCheck} (validates requests before they enter the log).
 *
 * <p>Threading: the store and its transactions are owned by the apply thread. {@link io.binnacle.mvcc.MvccView}s are
 * immutable; any thread may read one that it holds. Nothing here reads a clock (except an injected one for the
 * compactor's pause), starts a thread, opens a file, or knows about consensus, gRPC or etcd's error messages.
 */
@NullMarked
package io.binnacle.mvcc;

import org.jspecify.annotations.NullMarked;
