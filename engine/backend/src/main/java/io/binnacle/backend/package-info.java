/**
 * The storage layer beneath all replicated state: etcd's buckets in one bbolt file, plus the features that the file
 * alone lacks. Writes go to in-memory buffers, which a background committer writes to the file in transactions, so
 * neither applying nor reading waits for the disk. Each transaction records the index of the last entry it covers.
 *
 * <p>Entry point: {@link io.binnacle.backend.Backend}, created by {@code BoltBackend.open};
 * the tests' {@code ModelBackend} is a naive reference model. Threading: the apply thread writes and
 * creates views, only the {@link io.binnacle.backend.Backend#committer()} agent writes to the file, and any thread may
 * read a view it holds. This package must not interpret values (no messages, and no revisions beyond their key format)
 * or know anything about consensus beyond index and term.
 */
@NullMarked
package io.binnacle.backend;

import org.jspecify.annotations.NullMarked;
