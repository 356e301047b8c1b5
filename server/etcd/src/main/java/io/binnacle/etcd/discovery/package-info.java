/**
 * How the members of a new cluster find each other without being told: through SRV records of the domain name system,
 * or through another etcd where they register themselves.
 *
 * <p>Entry points are {@code DnsFounders} and {@code ServiceFounders}, called once by {@code boot} on the starting
 * thread, which waits. It knows nothing of the member that is to be started.
 */
@NullMarked
package io.binnacle.etcd.discovery;

import org.jspecify.annotations.NullMarked;
