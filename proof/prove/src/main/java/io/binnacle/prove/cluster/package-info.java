/**
 * Proofs on clusters of whole server processes, ours and real etcd's mixed: {@link io.binnacle.prove.cluster.Cluster}
 * runs the members, {@link io.binnacle.prove.cluster.SteadyWriters} writes meanwhile and knows what was acknowledged.
 * Knows nothing of what is inside a server.
 */
@NullMarked
package io.binnacle.prove.cluster;

import org.jspecify.annotations.NullMarked;
