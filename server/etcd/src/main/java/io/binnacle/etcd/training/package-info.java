/**
 * Runs members and a client to train the ahead-of-time cache (docs/adr/0005-jvm.md).
 *
 * <p>The launcher runs {@code Training} in a process of its own, on the main thread. No other package depends on it.
 */
@NullMarked
package io.binnacle.etcd.training;

import org.jspecify.annotations.NullMarked;
