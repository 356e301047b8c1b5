/**
 * Gives JUnit 5 and 6 tests an etcd-compatible cluster in their own JVM. Start at {@link io.binnacle.junit.WithEtcd},
 * or at {@link io.binnacle.junit.EtcdClusterExtension} for a builder. Uses only the public API of
 * {@code binnacle-embedded}.
 */
@NullMarked
package io.binnacle.junit;

import org.jspecify.annotations.NullMarked;
