package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.index.KeyRange;

/**
 * The watcher that lags most among those of one stream.
 *
 * @param client see {@link WatchSink#client}
 * @param behind how many revisions it lags
 * @param waitsForClient true if its client is not reading; false if it is catching up from the store
 */
public record Straggler(String client, KeyRange range, long behind, boolean waitsForClient) {}
