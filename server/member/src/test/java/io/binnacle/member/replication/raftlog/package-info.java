/** Tests for this package. */
@NullMarked
package io.binnacle.member.replication.raftlog;

import org.jspecify.annotations.NullMarked;
