/**
 * The harness for real clusters. A {@code Node} is the place of one member, a {@code Cluster} numbers its nodes, and
 * {@code Acknowledged} holds the writes that must survive.
 *
 * <p>Entry point: {@link io.binnacle.prove.cluster.Cluster}. Owning thread: the caller's, unless a class says
 * otherwise. Must not depend on any proof.
 */
@NullMarked
package io.binnacle.prove.cluster;

import org.jspecify.annotations.NullMarked;
