/**
 * Builds databases and data directories from a snapshot and recorded changes, without a server and in bounded memory.
 *
 * <p>Entry points: {@link io.binnacle.restore.Database} reads and hashes a file, {@link io.binnacle.restore.Replay}
 * appends changes to it, {@link io.binnacle.restore.Rewrite} copies one revision's state to a new file, and
 * {@link io.binnacle.restore.DataDirectory} puts that file in a member's place.
 *
 * <p>Each object is owned by the thread that created it, and no helping thread outlives a call, except that a replay
 * commits until it is finished or closed. Nothing here knows object stores or the network.
 */
@NullMarked
package io.binnacle.restore;

import org.jspecify.annotations.NullMarked;
