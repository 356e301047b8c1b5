/** Tests for this package. */
@NullMarked
package io.binnacle.member.space;

import org.jspecify.annotations.NullMarked;
