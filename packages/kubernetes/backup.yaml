# Backs up a stacked member continuously. Copy this file to /etc/kubernetes/manifests on one host. It is a pod of its
# own because kubeadm rewrites etcd.yaml at each upgrade.
apiVersion: v1
kind: Pod
metadata:
  name: backup
  namespace: kube-system
spec:
  hostNetwork: true
  priorityClassName: system-cluster-critical
  containers:
    - name: etcdbrctl
      image: localhost/binnacle/etcdbrctl:3.7.5-binnacle.0.1.0-SNAPSHOT
      command:
        - etcdbrctl
        - snapshot
        - --endpoints=https://127.0.0.1:2379
        - --cacert=/pki/ca.crt
        - --cert=/pki/healthcheck-client.crt
        - --key=/pki/healthcheck-client.key
        - --store-folder=/backups
        # On loopback, as kubeadm has it for the member. Give the host's address to scrape it from elsewhere.
        - --metrics-address=127.0.0.1:2391
      resources:
        requests: {cpu: 50m, memory: 256Mi}
      volumeMounts:
        - {name: pki, mountPath: /pki, readOnly: true}
        - {name: backups, mountPath: /backups}
        - {name: scratch, mountPath: /tmp}
  volumes:
    - {name: pki, hostPath: {path: /etc/kubernetes/pki/etcd, type: Directory}}
    - {name: backups, hostPath: {path: /var/lib/etcdbrctl, type: DirectoryOrCreate}}
    - {name: scratch, hostPath: {path: /var/cache/etcdbrctl, type: DirectoryOrCreate}}
