/** Tests for this package. */
@NullMarked
package io.binnacle.member.log;

import org.jspecify.annotations.NullMarked;
