/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.proxy;

import org.jspecify.annotations.NullMarked;
