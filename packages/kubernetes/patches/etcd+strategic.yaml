# For kubeadm's `--patches`: the memory of a member for up to 100 nodes. The manual's page on tuning has larger sizes.
# There is no limit, as with etcd, so a cluster that outgrows the request goes on.
spec:
  containers:
    - name: etcd
      resources:
        requests:
          memory: 512Mi
