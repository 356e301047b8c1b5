/** Tests of the transport, on real sockets of loopback and against recorded traffic. */
@NullMarked
package io.binnacle.member.peer;

import org.jspecify.annotations.NullMarked;
