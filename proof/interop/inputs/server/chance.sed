# Takes chance out of the recorded logs and probes. First, the lines that etcd logs only on a slow machine.
/took too long|slow fdatasync|"msg":"trace\[|failed to send out heartbeat|leader is overloaded/d

# Two members may campaign at once, or one may miss the election. Raft's own scripts cover such elections.
/ (rejected|ignored) Msg(Pre)?Vote from |VoteResp rejection from | message with lower term| changed leader from /d
/ received a Msg(App|AppResp|Heartbeat|HeartbeatResp|PreVoteResp|VoteResp) message with higher term/d

# etcd may look for its storage version before it has committed what it needs for that. It then tries again.
/"msg":"(Failed to detect schema version|failed to update storage version)"/d

# The build of a Go program decides whether its gateway puts a space after a comma.
s/, \\"message/,\\"message/

# Two timers of seven seconds race in /health, and etcd gives either reason.
s/(RANGE ERROR:)etcdserver: request timed out/\1context deadline exceeded/
