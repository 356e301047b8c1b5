/**
 * Tests of received snapshots.
 */
@NullMarked
package io.binnacle.member.replication.snapshots;

import org.jspecify.annotations.NullMarked;
