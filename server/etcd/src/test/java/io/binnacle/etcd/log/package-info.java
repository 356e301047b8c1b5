/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.log;

import org.jspecify.annotations.NullMarked;
