/**
 * The image under a real kubelet: as kubeadm's store, and in the Helm chart. This code runs on the node that
 * {@code proof/node/run} starts.
 *
 * <p>Entry point: {@link io.binnacle.prove.node.NodeProof}. Owning thread: the scenario's, unless a class says
 * otherwise. Must not depend on how the server works.
 */
@NullMarked
package io.binnacle.prove.node;

import org.jspecify.annotations.NullMarked;
