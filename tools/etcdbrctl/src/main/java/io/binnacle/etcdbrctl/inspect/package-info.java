/**
 * Opens archives from flags, and holds the commands that need nothing but a store.
 *
 * <p>Entry point: {@link io.binnacle.toolkit.store.ArchiveFlags}. Runs on the command's thread and never talks to a
 * cluster.
 */
@NullMarked
package io.binnacle.etcdbrctl.inspect;

import org.jspecify.annotations.NullMarked;
