/**
 * What a member's host lends it, real or simulated: a disk, a clock, threads and a transport.
 *
 * <p>Entry point: {@code MemberWorld}. The package holds only values and interfaces, and knows no agent.
 */
@NullMarked
package io.binnacle.member.replication.world;

import org.jspecify.annotations.NullMarked;
