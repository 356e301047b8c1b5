/** Tests of this package. */
@NullMarked
package io.binnacle.server.log;

import org.jspecify.annotations.NullMarked;
