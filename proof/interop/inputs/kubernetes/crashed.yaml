# What a kubelet reports about a pod that ran out of memory.
status:
  phase: Running
  hostIP: 192.0.2.11
  podIP: 198.51.100.7
  podIPs: [{ip: 198.51.100.7}]
  startTime: "2026-01-02T03:04:05Z"
  conditions:
  - {type: PodScheduled, status: "True", lastTransitionTime: "2026-01-02T03:04:05Z"}
  - {type: Ready, status: "False", reason: ContainersNotReady, lastTransitionTime: "2026-01-02T03:05:00Z"}
  containerStatuses:
  - name: web
    image: images.example/web:1.0
    imageID: ""
    ready: false
    started: false
    restartCount: 1
    state: {waiting: {reason: CrashLoopBackOff, message: back-off 10s restarting failed container}}
    lastState:
      terminated: {exitCode: 137, reason: OOMKilled,
        startedAt: "2026-01-02T03:04:06Z", finishedAt: "2026-01-02T03:05:00Z"}
