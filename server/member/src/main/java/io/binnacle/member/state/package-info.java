/**
 * What a member holds: the data that commands change, its configuration, its health and what it may do by itself.
 *
 * <p>This is the lowest group. Start at {@code commands.Applier}. It has no agent of its own, and knows neither the log
 * nor the network.
 */
@NullMarked
package io.binnacle.member.state;

import org.jspecify.annotations.NullMarked;
