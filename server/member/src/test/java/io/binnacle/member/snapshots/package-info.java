/**
 * Tests of received snapshots.
 */
@NullMarked
package io.binnacle.member.snapshots;

import org.jspecify.annotations.NullMarked;
