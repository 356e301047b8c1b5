/**
 * Brings a member up from its directory: founds or joins a cluster, opens the database and the log, and repairs what a
 * crash or an older release has left.
 *
 * <p>The entry point is {@code MemberStart}, which hands what it has opened to {@code consensus}. A start that cannot
 * go on throws {@code StartError}. Everything runs on the starting thread, before any agent. The package knows no
 * sockets, flags or services.
 */
@NullMarked
package io.binnacle.member.replication.startup;

import org.jspecify.annotations.NullMarked;
