/**
 * Stores of named, immutable objects.
 *
 * <p>Entry point: {@link io.binnacle.objects.ObjectStore}. Calls block and run on the caller's thread. Knows nothing of
 * backups or of any provider's client.
 */
@NullMarked
package io.binnacle.objects;

import org.jspecify.annotations.NullMarked;
