/** Tests for this package. */
@NullMarked
package io.binnacle.member.serving.admission;

import org.jspecify.annotations.NullMarked;
