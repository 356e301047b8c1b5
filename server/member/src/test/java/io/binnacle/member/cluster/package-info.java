/** Tests of a member's duties toward its cluster. */
@NullMarked
package io.binnacle.member.cluster;

import org.jspecify.annotations.NullMarked;
