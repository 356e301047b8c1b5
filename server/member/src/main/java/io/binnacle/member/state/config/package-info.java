/**
 * What the operator has configured: a member's names, directories, timing and limits.
 *
 * <p>Entry point: {@code MemberSetup}. The package holds only values.
 */
@NullMarked
package io.binnacle.member.state.config;

import org.jspecify.annotations.NullMarked;
