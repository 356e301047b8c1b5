# bin/record puts in kubeadm's own version, and flags.sed turns the other values into placeholders.
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: 192.0.2.1}
nodeRegistration: {name: the-node, criSocket: "unix:///absent.sock"}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: VERSION
certificatesDir: /the-certificates
etcd: {local: {dataDir: /the-data}}
