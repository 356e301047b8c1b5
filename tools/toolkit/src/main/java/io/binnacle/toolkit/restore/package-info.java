/**
 * Replays a backup into a local database, compares it with a live cluster and writes old keys back.
 *
 * <p>Entry points: {@link io.binnacle.toolkit.restore.PlanReplayer} and {@link io.binnacle.toolkit.restore.PutBack}.
 * Everything but the download of deltas runs on the caller's thread. This package must not print or depend on a
 * program.
 */
@NullMarked
package io.binnacle.toolkit.restore;

import org.jspecify.annotations.NullMarked;
