/**
 * Tests of the apply loop.
 */
@NullMarked
package io.binnacle.member.replication.applyloop;

import org.jspecify.annotations.NullMarked;
