/** Tests for this package. */
@NullMarked
package io.binnacle.etcd.config;

import org.jspecify.annotations.NullMarked;
