/**
 * {@code binnacle status}: gathers a {@link io.binnacle.base.status.ClusterStatus} through the client API, and prints
 * it.
 *
 * <p>Entry point: {@link io.binnacle.cli.status.StatusCommand}. {@code Survey} runs on the caller's thread and lends
 * each {@code Probe} to a virtual one. What the facts mean is decided in {@code base.status}, not here.
 */
@NullMarked
package io.binnacle.cli.status;

import org.jspecify.annotations.NullMarked;
