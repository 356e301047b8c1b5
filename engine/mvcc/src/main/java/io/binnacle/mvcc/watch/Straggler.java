package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.index.KeyRange;

/**
 * The watcher of a stream that is furthest behind.
 *
 * @param client see {@link WatchSink#client}
 * @param range the keys that it watches
 * @param behind the revisions that it has yet to pass
 * @param waitsForClient whether its client does not read; otherwise it catches up from the store
 */
public record Straggler(String client, KeyRange range, long behind, boolean waitsForClient) {}
