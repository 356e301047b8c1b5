/** Tests for this package. */
@NullMarked
package io.binnacle.etcd;

import org.jspecify.annotations.NullMarked;
