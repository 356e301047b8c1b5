"""A caller who may not read the keys is not told their names: on a metrics port, through a proxy, or without a login.

That includes a prefix that the autopilot refuses, though its alert must still fire. etcd names no keys on any page.
"""

# @Covers(seconds = 32, paths = {"etcd/http", "etcd/metrics"})

from harness import BIN, PORT, Process, end, expect, sole, until
from harness.servers import Server

PAGES = "/metrics", "/autopilot", "/health"
metrics = Server("the metrics port", "127.0.0.1", PORT + 2, 30)
proxied = Server("the proxy's metrics port", "127.0.0.1", PORT + 4, 30)
refusing = {"BINNACLE_AUTOPILOT_ACTIONS": "refuse-prefix=on"}
member = sole("--quota-backend-bytes=16000000", f"--listen-metrics-urls={metrics.url}", env=refusing)
addresses = [f"--listen-addr=127.0.0.1:{PORT + 3}", f"--metrics-addr={proxied.url}"]
Process("proxy").launch([BIN / "etcd", "grpc-proxy", "start", member.endpoints, *addresses])


def hides(port: Server, path: str) -> None:
    expect(until(lambda: "(hidden)" in port.page(path), 60), f"{path} of {port.name} shows no hidden refusal")
    expect("tenant" not in port.page(path), f"{path} of {port.name} names a key")


member.write("tenant-small/plan")
member.fill_quota(lambda n: f"tenant-large/{n:05}")
expect(until(lambda: "PREFIX FULL:tenant-large/" in member.page("/health"), 30), "a client is not told the prefix")
for path in "/metrics", "/autopilot":
    expect("tenant-small" in member.page(path), f"{path} hides prefixes from a client that may read them")
for path in PAGES:
    hides(metrics, path)
hides(proxied, "/metrics")

member.enable_authentication("secret")
for path in PAGES:
    hides(member, path)
member.binnacle("status", "--dial-timeout=30s", "--user=root:secret").expect(2, 'the prefix "tenant-large/')
end(True, "only those who may read the keys are told their prefixes")
