/** Tests of this package. */
@NullMarked
package io.binnacle.server.tracing;

import org.jspecify.annotations.NullMarked;
