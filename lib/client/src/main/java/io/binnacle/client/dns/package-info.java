/**
 * Where a domain's SRV records (RFC 2782) say that a cluster is, asked of the name servers of {@code /etc/resolv.conf}
 * with its search list, as Go's resolver does it.
 *
 * <p>Entry points: {@link io.binnacle.client.dns.SrvResolver} for one service,
 * {@link io.binnacle.client.dns.ClientRecord} for what clients connect to. The asking thread waits. Must not know:
 * gRPC, logs, flags.
 */
@NullMarked
package io.binnacle.client.dns;

import org.jspecify.annotations.NullMarked;
