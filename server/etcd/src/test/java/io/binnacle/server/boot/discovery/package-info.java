/** Tests of this package. */
@NullMarked
package io.binnacle.server.boot.discovery;

import org.jspecify.annotations.NullMarked;
