/** Tests for this package. */
@NullMarked
package io.binnacle.member.consensus;

import org.jspecify.annotations.NullMarked;
