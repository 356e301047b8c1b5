/**
 * What the JDK's resolver lacks: a domain's SRV records (RFC 2782) and all names of an address. Uses the name servers
 * and search list in {@code /etc/resolv.conf} as Go's resolver does.
 *
 * <p>Entry points: {@link io.binnacle.client.dns.SrvResolver} for a single service,
 * {@link io.binnacle.client.dns.ClientRecord} for client endpoints and {@link io.binnacle.client.dns.ReverseResolver}
 * for addresses. Lookups block the calling thread, and the first one loads dnsjava. This package must not know about
 * gRPC, logging or flags.
 */
@NullMarked
package io.binnacle.client.dns;

import org.jspecify.annotations.NullMarked;
