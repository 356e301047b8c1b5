"""With --listen-client-http-urls, which etcd advises and Talos sets, the doctor must print a cure that can be run.

The revision is in every answer of the API. No counterpart in etcd.
"""

from harness import PORT, end, require, sole, tool

member = sole("--quota-backend-bytes=16000000", f"--listen-client-http-urls=http://127.0.0.1:{PORT + 2}")
grpc_only, member.port = member.endpoints, PORT + 2
member.require(member.is_healthy_within(90), "does not serve HTTP")
member.fill_quota(lambda n: f"/jobs/{n % 5}")
done = tool("binnacle", "doctor", grpc_only, "--dial-timeout=30s")
cures = require([line for line in done.text.splitlines() if "etcdctl compaction" in line], done)
end(cures[0].split()[-1].isdigit(), f"the cure is: {cures[0]}")
