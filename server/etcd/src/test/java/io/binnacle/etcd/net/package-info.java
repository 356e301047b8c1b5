/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.net;

import org.jspecify.annotations.NullMarked;
