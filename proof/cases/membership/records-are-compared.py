"""Members compare users, roles, leases and members too: without a false alarm beside etcd, and with a repair.

etcd compares only keys.
"""

# @Covers(seconds = 60, paths = {"safety/hashes/Records", "commands/RecordsHash"})

from harness import BIN, Member, b64, beside, during, end, expect, members, real, require, serving, stop, until

COMPARED = "binnacle_hash_compared_timestamp_seconds"
m1, m2, m3 = all_three = members(3, "--bcrypt-cost=4", env={"BINNACLE_AUTOPILOT_PATIENCE": "25s"}, timeout=10)
m2.flags += ("--election-timeout=3000",)  # which lengthens its short leases
m2.program = m3.program = real(37)
serving(*[each.start() for each in all_three])
m2.insist("auth/role/add", name="reader")
m2.insist("auth/role/grant", name="reader", perm={"key": b64("/public/"), "range_end": b64("/public0")})
m2.insist("auth/user/add", name="guest", password="secret")
m2.insist("auth/user/grant", user="guest", role="reader")
m2.insist("lease/grant", TTL=3600)


def churn() -> None:
    for _ in during(600, pause=0.05):
        m1.call("lease/grant", TTL=1)
        m1.put()


def agrees(member: Member) -> None:
    before = member.metric(COMPARED)
    require(until(lambda: member.metric(COMPARED) > before, 90), f"{member.name} compares nothing")
    expect(not any(each.logged("differing-members") for each in all_three), "a member raises a false alarm")


def restart(member: Member) -> None:
    stop(member)
    member.program = BIN / "etcd"
    member.start().up()


beside(churn)
restart(m2)
agrees(m2)
agrees(m1)
restart(m3)
agrees(m3)
agrees(m3)
stop(m3)
m3.program = real(37)  # its defragmentation leaves no checksum that would show the change below
require(m3.start().up().request("/v3/maintenance/defragment", {}, 30).ok, "etcd does not defragment")
stop(m3)
m3.alter_database(b"/public0", b"/zublic0")
restart(m3)
expect(until(lambda: m3.logged('members-differ":true'), 90), "m3 does not notice its wider role")
right = m1.insist("auth/role/get", role="reader")["perm"]
repaired = until(lambda: m3.call("auth/role/get", role="reader").get("perm") == right, 120)
end(repaired, "no false alarm under changing leases, and a member with another role repairs itself")
