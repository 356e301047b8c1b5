/**
 * Replays a backup up to a moment, compares it with a live cluster and puts keys back.
 */
@NullMarked
package io.binnacle.toolkit.restore;

import org.jspecify.annotations.NullMarked;
