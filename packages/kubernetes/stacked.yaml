# For `kubeadm init --config`: each host of the control plane runs a member as a static pod.
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.37.3
controlPlaneEndpoint: control-plane:6443
etcd:
  local:
    # kubeadm appends /etcd, and reads the tag as etcd's version.
    imageRepository: localhost/binnacle
    imageTag: 3.7.5-binnacle.0.1.0-SNAPSHOT
