"""Through a tunnel to one member, the others' client URLs cannot be reached.

That member commits, and is connected to both peers. So the console must not report that one voter of three serves.
"""

from harness import PORT, cluster, end
from harness.console import Console

near, _, _ = cluster(3, f"--advertise-client-urls=http://127.0.0.1:{PORT + 8}")
status = Console(near.endpoints).ask("cluster")["status"]
serve, may_fail = status["healthyVoters"], status["tolerance"]
end(serve != 1 and may_fail != 0, f"of three healthy members, {serve} are said to serve, and {may_fail} may fail")
