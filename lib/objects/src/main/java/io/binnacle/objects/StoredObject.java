package io.binnacle.objects;

import java.time.Instant;

/**
 * An entry of a listing.
 *
 * @param name relative to the store's prefix
 * @param bytes the stored size
 * @param created by the store's clock
 */
public record StoredObject(String name, long bytes, Instant created) {}
