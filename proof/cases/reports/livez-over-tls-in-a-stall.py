"""/livez fails only once a disk has stalled for 30 s. That must hold for HTTP/2 too.

The kubelet's HTTPS probe speaks HTTP/2 if the server offers it. etcd does not answer at all in a stall.
"""

import time

from harness import PORT, end, members, require, run, serving
from harness.certificates import authority

SECURE = f"https://127.0.0.1:{PORT + 6}"


def probe(version: str) -> str:
    return run("curl", "-sk", version, "-m5", "-o/dev/null", "-w%{http_code}", f"{SECURE}/livez").out


authority()
stalled, m2, m3 = members(3, sync_seconds=0, env={"BINNACLE_AUTOPILOT_ACTIONS": "shed-clients=on"})
stalled.start("--cert-file=ca.crt", "--key-file=ca.key", f"--listen-client-urls={stalled.url},{SECURE}")
serving(stalled, m2.start(), m3.start())
probe("--http2")  # the first handshake is slow
require(probe("--http2") == "200", "no answer before the stall")
stalled.delay_syncs(60)
m2.put(timeout=1)
time.sleep(7)
one, two = probe("--http1.1"), probe("--http2")
stalled.delay_syncs(0)
end(two == "200", f"after 7 s of the stall, /livez gives {one} over HTTP/1.1 and {two} over HTTP/2")
