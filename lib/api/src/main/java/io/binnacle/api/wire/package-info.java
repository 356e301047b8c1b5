/**
 * Hand-written protobuf decoding and encoding ({@link ProtoReader}, {@link ProtoWriter}), and structural validation of
 * client requests before their bytes go into a log entry.
 *
 * <p>Objects here are used by one thread at a time and do no I/O. The package covers only the wire format; etcd's
 * messages are in the sibling packages.
 */
@NullMarked
package io.binnacle.api.wire;

import org.jspecify.annotations.NullMarked;
