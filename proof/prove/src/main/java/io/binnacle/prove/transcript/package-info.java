/**
 * Records the answers to API scenarios, or replays them against a server and lists the responses that differ.
 *
 * <p>Entry point: {@link io.binnacle.prove.transcript.Replayer}. Owning thread: the caller's, unless a class says
 * otherwise. Must not depend on which server it talks to.
 */
@NullMarked
package io.binnacle.prove.transcript;

import org.jspecify.annotations.NullMarked;
