/**
 * Flow control: decides which message waits for memory, and which client is closed. The rule stands in
 * docs/queues.md.
 *
 * <p>Entry points: {@link io.binnacle.rpc.flow.Budget} hands out permits. {@link io.binnacle.rpc.flow.Buffers} has one
 * for a server's requests and one for its responses, and a transport reports to it through a
 * {@link io.binnacle.rpc.flow.RequestBuffer} and a {@link io.binnacle.rpc.flow.ResponseBuffer} for each call. Those two
 * are owned by the call's loop, and the rest is thread-safe. Nothing here may use a network library, read a clock or
 * start a thread, so that it all runs from a seed.
 */
@NullMarked
package io.binnacle.rpc.flow;

import org.jspecify.annotations.NullMarked;
