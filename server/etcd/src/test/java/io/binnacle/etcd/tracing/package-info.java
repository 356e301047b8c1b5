/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.tracing;

import org.jspecify.annotations.NullMarked;
