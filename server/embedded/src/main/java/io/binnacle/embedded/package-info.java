/**
 * Runs etcd-compatible members inside this JVM. Start at {@link io.binnacle.embedded.EtcdCluster}. The public types are
 * thread-safe and expose only JDK types.
 */
@NullMarked
package io.binnacle.embedded;

import org.jspecify.annotations.NullMarked;
