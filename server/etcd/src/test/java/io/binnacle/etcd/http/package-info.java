/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.http;

import org.jspecify.annotations.NullMarked;
