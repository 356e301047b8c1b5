/** Tests for the gateway. */
@NullMarked
package io.binnacle.proxy.tcp;

import org.jspecify.annotations.NullMarked;
