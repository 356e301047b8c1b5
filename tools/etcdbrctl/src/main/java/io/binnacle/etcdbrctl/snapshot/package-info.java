/**
 * The {@code snapshot} command, which joins the writer to the log, the metrics and defragmentation.
 *
 * <p>Entry point: {@link io.binnacle.etcdbrctl.snapshot.SnapshotCommand}, on the command's thread. This package must
 * not depend on the sidecar.
 */
@NullMarked
package io.binnacle.etcdbrctl.snapshot;

import org.jspecify.annotations.NullMarked;
