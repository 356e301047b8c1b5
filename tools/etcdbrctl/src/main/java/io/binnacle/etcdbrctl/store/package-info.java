/**
 * The flags and environment variables that choose an object store.
 *
 * <p>Entry point: {@link io.binnacle.etcdbrctl.store.StoreFlags}. Runs on the command's thread. Knows nothing of
 * backups or commands.
 */
@NullMarked
package io.binnacle.etcdbrctl.store;

import org.jspecify.annotations.NullMarked;
