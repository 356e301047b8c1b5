/** Tests for this package. */
@NullMarked
package io.binnacle.member.apply;

import org.jspecify.annotations.NullMarked;
