/**
 * {@code binnacle member replace}: changes the membership through etcd's client API, one step after each look at the
 * cluster.
 *
 * <p>Entry point: {@link io.binnacle.cli.member.ReplaceCommand}. Owning thread: the one that runs the program.
 * {@code MemberReplacement} decides, and must neither call nor wait. Nothing is stored: the member list is the only
 * state.
 */
@NullMarked
package io.binnacle.cli.member;

import org.jspecify.annotations.NullMarked;
