/** Tests of the transport, on real sockets of loopback and against recorded traffic. */
@NullMarked
package io.binnacle.server.peer;

import org.jspecify.annotations.NullMarked;
