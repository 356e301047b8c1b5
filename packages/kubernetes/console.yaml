# The read-only console on a kubeadm host, on port 2390 of its loopback. First make the token of its URL:
#
#   (umask 077 && openssl rand -hex 32 >/etc/kubernetes/console-token)
#
# Then copy this file to /etc/kubernetes/manifests. Mount an encryption file that lies elsewhere under /host too.
apiVersion: v1
kind: Pod
metadata:
  name: console
  namespace: kube-system
spec:
  hostNetwork: true
  containers:
    - name: console
      image: localhost/binnacle/binnacle-console:3.7.5-binnacle.0.1.0-SNAPSHOT
      command:
        - binnacle-console
        - --host-root=/host
        - --listen=127.0.0.1:2390
        - --token-file=/host/etc/kubernetes/console-token
      securityContext:
        runAsUser: 0 # owns the certificates
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      resources:
        requests: {cpu: 50m, memory: 256Mi}
      volumeMounts:
        - {name: kubernetes, mountPath: /host/etc/kubernetes, readOnly: true}
        - {name: scratch, mountPath: /tmp}
  volumes:
    - {name: kubernetes, hostPath: {path: /etc/kubernetes, type: Directory}}
    - {name: scratch, emptyDir: {}}
