# Takes chance out of the recorded logs and probes. First, the lines that etcd logs only on a slow machine.
/took too long|slow fdatasync|"msg":"trace\[|failed to send out heartbeat|leader is overloaded/d

# The build of a Go program decides whether its gateway puts a space after a comma.
s/, \\"message/,\\"message/

# Two timers of seven seconds race in /health, and etcd gives either reason.
s/(RANGE ERROR:)etcdserver: request timed out/\1context deadline exceeded/
