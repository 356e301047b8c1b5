# For `kubeadm init --config`: the members run on hosts of their own.
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.37.3
controlPlaneEndpoint: control-plane:6443
etcd:
  external:
    endpoints:
      - https://etcd-1:2379
      - https://etcd-2:2379
      - https://etcd-3:2379
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
