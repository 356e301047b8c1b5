/**
 * What happened in a cluster, as far as its backups tell, and how to undo a part of it.
 *
 * <p>Entry points: {@link io.binnacle.archive.history.ChangeLog} streams the changes,
 * {@link io.binnacle.archive.history.Bursts} sums them up, {@link io.binnacle.archive.history.DeletionSearch} finds
 * where a deletion began, {@link io.binnacle.archive.history.WriteOrder} puts owners before what they own, and
 * {@link io.binnacle.archive.history.Times} reads a time as people write it.
 *
 * <p>Each object is owned by the thread that created it. Nothing here knows flags, prints, or reads a clock.
 */
@NullMarked
package io.binnacle.archive.history;

import org.jspecify.annotations.NullMarked;
