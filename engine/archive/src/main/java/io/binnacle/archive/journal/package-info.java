/**
 * The numbered records that commit backups and order all who work on an archive.
 *
 * <p>Entry point: {@link io.binnacle.archive.journal.Journal}, which is thread-safe. Reads no clock, base or delta.
 */
@NullMarked
package io.binnacle.archive.journal;

import org.jspecify.annotations.NullMarked;
