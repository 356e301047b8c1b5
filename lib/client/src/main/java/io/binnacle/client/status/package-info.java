/**
 * Looks at a running cluster of Binnacle or etcd through its client ports, with or without a quorum.
 *
 * <p>Entry point: {@link io.binnacle.client.status.Surveyor}. A {@code Survey} runs on the caller's thread and lends
 * each {@code Probe} to a virtual one. What the facts mean is decided in {@code client.diagnosis}, not here.
 */
@NullMarked
package io.binnacle.client.status;

import org.jspecify.annotations.NullMarked;
