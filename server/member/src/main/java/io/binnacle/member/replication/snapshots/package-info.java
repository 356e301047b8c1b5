/**
 * Takes snapshots of the replicated state, and loads that state from a local or a received database.
 *
 * <p>Entry points: {@code Snapshots} and {@code SnapshotInstall}, which the apply loop calls. Reading a database
 * is offloaded.
 */
@NullMarked
package io.binnacle.member.replication.snapshots;

import org.jspecify.annotations.NullMarked;
