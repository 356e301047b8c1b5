/**
 * Gets the past back out of an archive: the commands {@code log}, {@code restore}, {@code verify}, {@code compact},
 * {@code diff} and {@code put-back}. All but the first use the {@code PlanReplayer}, which turns a plan into a local
 * database.
 *
 * <p>Other commands use {@link io.binnacle.etcdbrctl.restore.Restore} and
 * {@link io.binnacle.etcdbrctl.restore.Verification}. Everything but the download of deltas runs on the caller's
 * thread. Nothing here depends on the writer or the sidecar.
 */
@NullMarked
package io.binnacle.etcdbrctl.restore;

import org.jspecify.annotations.NullMarked;
