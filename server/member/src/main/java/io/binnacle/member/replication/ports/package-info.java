/**
 * What the rest of the process may ask of a running member.
 *
 * <p>Start at {@code LocalMember}, which hands out {@code Proposals}, {@code RaftControl}, {@code ApplyAccess} and
 * {@code MemberDatabase}. Any thread may call them: they pass work to the agents through bounded queues. They know no
 * network and no process.
 */
@NullMarked
package io.binnacle.member.replication.ports;

import org.jspecify.annotations.NullMarked;
