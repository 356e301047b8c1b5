/**
 * Key watches: tracks subscriptions and delivers every matching change to each watcher, in order and exactly once.
 *
 * <p>Entry point: {@link io.binnacle.mvcc.watch.WatchHub}. The apply thread publishes one immutable batch per revision
 * to it. Each event loop owns one {@link io.binnacle.mvcc.watch.WatchShard} with its clients'
 * {@link io.binnacle.mvcc.watch.WatchStream}s, and one agent reads the history that watchers missed. Nothing here can
 * block the apply thread: each shard's queue is bounded, and any overflow is read from the store later.
 *
 * <p>The path of a revision: published → queued on the shard → matched and built once for all the shard's watchers →
 * sent as long as the client keeps reading. A watcher that could not be served records the first revision it still
 * needs and resumes from the shard's recent batches or, failing that, from the store.
 *
 * <p>An unexpected failure for one client aborts that client's stream; a failure partway through a step of the shard
 * itself aborts all its streams. Clients resume on new streams where they left off, and the loop reports the cause.
 *
 * <p>Behaviour follows the etcd API. Nothing here knows about gRPC, sockets or users.
 */
@NullMarked
package io.binnacle.mvcc.watch;

import org.jspecify.annotations.NullMarked;
