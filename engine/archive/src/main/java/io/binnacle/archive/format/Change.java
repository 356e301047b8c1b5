package io.binnacle.archive.format;

import io.binnacle.api.kv.KeyValue;

/**
 * One event of a watch.
 *
 * @param delete true for a delete, whose pair has only the key and the modification revision
 * @param pair the key as written
 * @param timeNanos when the backup program received the event, in Unix time
 */
public record Change(boolean delete, KeyValue pair, long timeNanos) {

    public long revision() {
        return pair.modRevision();
    }
}
