"""A voter that knows of its wrong value, and may not repair itself, makes `binnacle status` fail and is named.

etcd wrote the value, so no checksum can show that it is wrong. By default, etcd notices nothing.
"""

# @Covers(seconds = 28, paths = {"member/safety/hashes", "client/diagnosis"})

from harness import BIN, cluster, end, real, stop, until

m1, _, m3 = all_three = cluster(3, "--bcrypt-cost=4", program=real(37))
m3.write("config", "primary=pg1")
m3.enable_authentication("secret")  # peers have no certificates, so none may send its database
stop(m3)
m3.alter_database(b"primary=pg1", b"primary=pg3")
stop(*all_three[:2])
for each in all_three:
    each.program = BIN / "etcd"
    each.start(env={"BINNACLE_AUTOPILOT_PATIENCE": "25s"})
m3.expect(until(lambda: m3.up().metric("binnacle_hash_outvoted"), 90), "finds no difference")
login = "--user=root:secret", "--command-timeout=20s", "--dial-timeout=20s"
m1.binnacle("status", *login).expect(3, "m3 has other data than the majority")
end(True, "the status is critical, and names the member")
