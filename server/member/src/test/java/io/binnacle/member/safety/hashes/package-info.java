/**
 * Tests of the vote on hashes.
 */
@NullMarked
package io.binnacle.member.safety.hashes;

import org.jspecify.annotations.NullMarked;
