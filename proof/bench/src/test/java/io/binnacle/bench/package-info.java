/** Tests for this package, with one class for each part that can be tested without a server. */
@NullMarked
package io.binnacle.bench;

import org.jspecify.annotations.NullMarked;
