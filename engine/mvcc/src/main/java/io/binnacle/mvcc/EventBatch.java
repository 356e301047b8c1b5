package io.binnacle.mvcc;

import java.util.List;

/**
 * The changes made by one transaction, in sub revision order: the event at index i has sub revision i. Immutable.
 *
 * @param revision the main revision of all the events, or the store's revision if there are none
 */
public record EventBatch(long revision, List<Event> events) {

    public boolean isEmpty() {
        return events.isEmpty();
    }
}
