/**
 * Requests as raw bytes: gRPC calls without message classes, and HTTP/1.1 and cleartext HTTP/2 exchanges.
 *
 * <p>Entry point: {@link io.binnacle.prove.wire.RawCalls}. Owning thread: the caller's, unless a class says otherwise.
 * Must not depend on etcd's messages or the transcripts.
 */
@NullMarked
package io.binnacle.prove.wire;

import org.jspecify.annotations.NullMarked;
