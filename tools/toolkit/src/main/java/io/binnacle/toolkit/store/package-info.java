/**
 * The flags and environment variables that choose an object store.
 *
 * <p>Entry point: {@link io.binnacle.toolkit.store.StoreFlags}. Runs on the command's thread. Knows nothing of
 * backups or commands.
 */
@NullMarked
package io.binnacle.toolkit.store;

import org.jspecify.annotations.NullMarked;
