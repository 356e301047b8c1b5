"""The quorum is lost, and the survivor has been restarted, as after a power cut or a failed liveness probe.

The doctor needs no quorum, so it must speak of the quorum and name the cure. No counterpart in etcd.
"""

from harness import cluster, end, kill, tool, until

m1, m2, m3 = cluster(3)
kill(m2, m3, m1)
m1.start()
m1.require(until(lambda: m1.logged("starting a new election"), 30), "did not start")
done = tool("binnacle", "doctor", f"--endpoints={m1.url},{m2.url},{m3.url}")
end("quorum" in done.text and "recover" in done.text, f"exit code {done.code}: {done.text[:200]}")
