/** Tests for this package. */
@NullMarked
package io.binnacle.member.replication.consensus;

import org.jspecify.annotations.NullMarked;
