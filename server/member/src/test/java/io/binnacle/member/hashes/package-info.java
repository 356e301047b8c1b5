/**
 * Tests of the vote on hashes.
 */
@NullMarked
package io.binnacle.member.hashes;

import org.jspecify.annotations.NullMarked;
