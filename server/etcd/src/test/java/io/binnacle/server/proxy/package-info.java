/** Tests of the gateway. */
@NullMarked
package io.binnacle.server.proxy;

import org.jspecify.annotations.NullMarked;
