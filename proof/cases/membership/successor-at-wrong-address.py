"""In mode full, a member loses its data, and its --initial-advertise-peer-urls is out of date.

That did not matter while the member had a log. It must not become a voter at an address where nothing listens, since no
database could ever be sent to it. No counterpart in etcd.
"""

from harness import FULL, PORT, cluster, during, end, expect, until, wipe

m1, m2, m3 = cluster(3, env=FULL | {"BINNACLE_AUTOPILOT_PATIENCE": "5s"})
wipe(m3)
m3.peer_url = f"http://127.0.0.1:{PORT + 7}"
m3.start()
votes = until(lambda: (listed := m1.listing(m3)) and not listed.get("isLearner"), 30)
expect(not votes, "m3 is a voter at an address where nothing listens")
for _ in during(4):  # it asks each address in turn, and the silence of its former one must not hide the reason
    why = m3.page("/readyz")
    expect("--initial-advertise-peer-urls" in why, f"/readyz says: {why}")
m3.expect(m3.page("/livez") == "ok\n", "fails /livez")
end(True, f"no voter is listed there; /readyz says: {why}")
