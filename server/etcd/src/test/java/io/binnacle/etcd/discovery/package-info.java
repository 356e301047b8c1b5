/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.discovery;

import org.jspecify.annotations.NullMarked;
