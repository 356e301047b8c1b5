/**
 * The continuous writer: it turns a watch into deltas, takes bases, and verifies, prunes and copies what it stored.
 *
 * <p>Entry point: {@link io.binnacle.etcdbrctl.backup.Backups}. {@code SessionRunner} asks {@code ContinuityCheck}
 * whether the cluster is the archive's, and then runs a {@code WatchSession}. That has three threads, so that neither a
 * slow member nor a slow store holds up the other: {@code Capture} reads the watch, the session asks the member what
 * the watch does not tell, and {@code Uploader} empties the {@code Spool}. Every other duty is a {@code Routine} with a
 * thread of its own: {@code Bases}, {@code Verifier}, {@code Audit} and those of {@code Upkeep}.
 *
 * <p>This package must not read flags or the machine's clocks, start a thread, wait, open a socket or log. It does all
 * that through its {@code Context}, so that a seed can replay it.
 */
@NullMarked
package io.binnacle.etcdbrctl.backup;

import org.jspecify.annotations.NullMarked;
