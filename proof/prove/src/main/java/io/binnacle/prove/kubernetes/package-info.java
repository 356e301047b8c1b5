/**
 * Kubernetes control planes that kubeadm sets up on Binnacle, by the commands of {@code docs/operations/kubernetes.md}.
 * Hosts are namespaces with a systemd each; {@code Kubelet} runs their static pods and kwok plays the nodes.
 *
 * <p>Entry point: {@link io.binnacle.prove.kubernetes.KubernetesProof}. Owning thread: the scenario's, unless a class
 * says otherwise. Must not depend on how the server works: here it is a package or an image.
 */
@NullMarked
package io.binnacle.prove.kubernetes;

import org.jspecify.annotations.NullMarked;
