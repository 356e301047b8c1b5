package io.binnacle.bolt;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a packing step once its transaction commits.
 *
 * @param pagesSaved the number of leaf pages saved; 0 if nothing changed
 * @param next the key to resume from in the next transaction, or null at the end of the bucket
 */
public record PackResult(int pagesSaved, @Nullable Bytes next) {}
