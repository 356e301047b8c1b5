/**
 * etcd's hot-path messages as records over slices of the received bytes, with encoders that know their lengths in
 * advance.
 *
 * <p>Entry points: {@link RaftRequest} for log entry payloads, {@link Op} for the requests inside them,
 * {@link KeyValue} for stored pairs. Decoding follows Go's protobuf: the last occurrence of a singular field wins,
 * sub-messages merge, and a known field with the wrong wire type is treated as unknown. Everything here is immutable
 * and thread-safe. The package knows nothing about revisions, leases or the store; interpreting the numbers is up to
 * {@code mvcc}.
 *
 * <p>Field numbers and types follow etcd's public API, as in {@code src/main/proto}.
 */
@NullMarked
package io.binnacle.api.kv;

import org.jspecify.annotations.NullMarked;
