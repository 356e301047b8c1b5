/** Tests for the text of logged requests. */
@NullMarked
package io.binnacle.member.logging;

import org.jspecify.annotations.NullMarked;
