/**
 * The continuous writer: it turns a watch into deltas, takes bases, and verifies, prunes and copies what it stored.
 *
 * <p>Entry point: {@link io.binnacle.etcdbrctl.backup.Backups}. Deltas use three threads, so that neither a slow member
 * nor a slow store holds up the other: {@code Capture} reads the watch, {@code Session} asks the member what the watch
 * does not tell, and {@code Upload} empties the {@code Spool}. Every other duty has a {@code Routine} of its own. This
 * package must not log or know about metrics; it reports to a listener.
 */
@NullMarked
package io.binnacle.etcdbrctl.backup;

import org.jspecify.annotations.NullMarked;
