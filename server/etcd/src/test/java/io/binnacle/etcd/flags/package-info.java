/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.flags;

import org.jspecify.annotations.NullMarked;
