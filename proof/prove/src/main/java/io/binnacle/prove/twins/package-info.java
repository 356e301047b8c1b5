/**
 * Runs one seeded script of mishaps on real etcd and on a server with default settings. Wherever etcd serves and loses
 * nothing, that server must serve too, and no later. So must etcd with that server as its standby.
 *
 * <p>Entry point: {@code TwinsProof}. Each site has its own thread. Uses only processes and their ports.
 */
@NullMarked
package io.binnacle.prove.twins;

import org.jspecify.annotations.NullMarked;
