/**
 * The log lines about slow and failed requests, in etcd's format.
 *
 * <p>The entry point is {@code SlowRequests}, which any thread may call. Nothing here changes a request or the state,
 * or knows the agents.
 */
@NullMarked
package io.binnacle.member.state.slowrequests;

import org.jspecify.annotations.NullMarked;
