/**
 * A small typed API client, and the member state it can collect.
 *
 * <p>Entry point: {@link io.binnacle.prove.client.EtcdClient}. Owning thread: the caller's, unless a class says
 * otherwise. Must not depend on how the server was started.
 */
@NullMarked
package io.binnacle.prove.client;

import org.jspecify.annotations.NullMarked;
