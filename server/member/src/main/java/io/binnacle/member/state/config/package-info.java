/**
 * What a member is made from: its configuration, its limits and its environment, real or simulated.
 *
 * <p>Entry points: {@code MemberSetup} and {@code MemberWorld}. The package holds only values and interfaces.
 */
@NullMarked
package io.binnacle.member.state.config;

import org.jspecify.annotations.NullMarked;
