/** Tests for the transport, over real loopback sockets and against recorded traffic. */
@NullMarked
package io.binnacle.member.replication.transport;

import org.jspecify.annotations.NullMarked;
