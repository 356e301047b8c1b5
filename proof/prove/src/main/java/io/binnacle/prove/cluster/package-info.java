/**
 * Proofs on clusters of real server processes that mix Binnacle and etcd. {@link io.binnacle.prove.cluster.Cluster}
 * runs the members, while {@link io.binnacle.prove.cluster.SteadyWriters} writes to them and tracks acknowledgements.
 * Does not depend on server internals.
 */
@NullMarked
package io.binnacle.prove.cluster;

import org.jspecify.annotations.NullMarked;
