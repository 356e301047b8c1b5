"""The doctor's cures are meant to be pasted, so they must go to the cluster of its --endpoints, not to the default.

The case only reads them. No counterpart in etcd.
"""

from harness import cluster, end, kill

m1, _, m3 = cluster(3)
kill(m3)
text = m1.binnacle("doctor").text
cures = [line for line in text.splitlines() if line.strip().startswith(("binnacle member", "etcdctl "))]
bare = [cure for cure in cures if "--endpoints" not in cure]
end(not bare or "ETCDCTL_ENDPOINTS" in text, f"cures that name no endpoint: {bare}")
