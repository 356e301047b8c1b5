/** Tests of a member's duties toward its cluster. */
@NullMarked
package io.binnacle.server.cluster;

import org.jspecify.annotations.NullMarked;
