/**
 * The agent that drives the Raft core: it takes proposals, reads and peers' messages, and passes entries to the log and
 * the apply loop.
 *
 * <p>Start at {@code Consensus}. Most other classes are its parts, and belong to the core thread with it. It knows no
 * network and no process. Only {@code ports} and {@code assembly} may call it.
 */
@NullMarked
package io.binnacle.member.replication.consensus;

import org.jspecify.annotations.NullMarked;
