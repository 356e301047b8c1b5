/** Tests for the data directory. The tests of {@code consensus} start whole members. */
@NullMarked
package io.binnacle.member.start;

import org.jspecify.annotations.NullMarked;
