/** Tests for a member's cluster duties. */
@NullMarked
package io.binnacle.member.replication.cluster;

import org.jspecify.annotations.NullMarked;
