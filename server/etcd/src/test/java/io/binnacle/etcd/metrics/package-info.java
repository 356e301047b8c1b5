/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.metrics;

import org.jspecify.annotations.NullMarked;
