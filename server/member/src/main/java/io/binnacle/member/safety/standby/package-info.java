/**
 * What a standby knows about itself: how old its data is, and whether its hashes agree. Start at {@code StandbyWatch}.
 *
 * <p>The duties run on the core thread. They propose nothing.
 */
@NullMarked
package io.binnacle.member.safety.standby;

import org.jspecify.annotations.NullMarked;
