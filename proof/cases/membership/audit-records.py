"""The audit log names users, branches, ranges, leases and refusals, and holds no value, password or token.

It skips only requests for keys, and escapes keys. No counterpart in etcd.
"""

# @Covers(seconds = 60, paths = {"serving/audit/", "api/audit/", "log/Audit", "log/RotatingFile",
#     "console/AuditCommand", "source/AuditFiles"})

import json
from contextlib import closing
from pathlib import Path

from harness import PORT, Json, b64, end, expect, sole, stop, tool
from harness.standbys import records


def ask(token: str, method: str, **body: object) -> None:
    """Waits only for the first line of the answer, since a watch has no last one."""
    with closing(member.connect()) as connection:
        connection.request("POST", f"/v3/{method}", json.dumps(body), {"Authorization": token})
        json.loads(connection.getresponse().readline())


def secret(key: str, **more: object) -> Json:
    return {"key": b64(key), "value": b64("SECRET"), **more}


def found(**fields: object) -> list[Json]:
    return [each for each in records("audit") if fields.items() <= each.items()]


def expect_one(**fields: object) -> None:
    expect(len(found(**fields)) == 1, f"{len(found(**fields))} records have {fields}")


settings = {"BINNACLE_AUDIT_LOG": "audit", "BINNACLE_AUDIT": "all", "BINNACLE_AUDIT_SKIP": "robot"}
member = sole("--bcrypt-cost=4", env=settings)
member.write()
for name in "robot", "guest":
    member.insist("auth/user/add", name=name, password="SECRET")
member.insist("auth/user/grant", user="robot", role="root")
member.enable_authentication("SECRET")
tokens = [member.insist("auth/authenticate", name=name, password="SECRET") for name in ("root", "robot", "guest")]
root, robot, guest = (each["token"] for each in tokens)
for name in "root", "SECRET":
    member.call("auth/authenticate", name=name, password="SECRET2")
ask(guest, "kv/put", **secret("forbidden"))
ask("SECRET.1", "kv/range", key=b64("k"))
ask(robot, "kv/put", **secret("skipped"))
ask(robot, "kv/range", key=b64("skipped"))
ask(robot, "auth/role/add", name="r")
ask(root, "auth/user/changepw", name="guest", password="SECRET3")
ask(root, "lease/grant", ID=10, TTL=600)
leased = [{"request_put": secret(f"/l/{n:03}", lease=10)} for n in range(120)]
ask(root, "kv/txn", compare=[secret("k", target="VALUE")], success=[{"request_put": secret("untaken")}], failure=leased)
ask(root, "kv/deleterange", key=b64("/l/000"), range_end=b64("/l/010"))
ask(root, "lease/revoke", ID=10)
ask(root, "kv/put", **secret("a\n\x1b[2J"))
ask(root, "kv/range", key=b64("read"))
ask(root, "watch", create_request={"key": b64("w")})
ask(root, "maintenance/snapshot")
ask(root, "maintenance/defragment")
ask(root, "cluster/member/add", peerURLs=[f"http://u:SECRET@127.0.0.1:{PORT + 3}"], isLearner=True)
for _ in range(300):
    member.has("flood")
stop(member)

expect_one(op="denied", method="authenticate", name="root")
expect_one(op="denied", user="guest", key="forbidden")
expect_one(op="auth-role-add", user="robot")
expect_one(op="txn", branch="failure")
expect_one(op="lease-revoke", deleted=110, last="/l/119")
expect_one(key="a%0A%1B[2J")
expect_one(method="range", key="read", user="root")
expect_one(method="watch", key="w")
expect_one(method="snapshot")
expect_one(method="defragment")
expect_one(method="member-add", user="root")
expect_one(op="member-add", learner=True)
expect_one(op="stop")
expect(found(op="connect", user="robot"), "a connection is hidden")
counted = sum(each["more"] for each in found(source="127.0.0.1"))
expect(counted > 0 and counted + len(found(key="flood")) == 300, f"{counted} refusals are counted")
for word in "SECRET", b64("SECRET"), "$2a$", "skipped", "untaken", *(t.split(".")[0] for t in (root, robot, guest)):
    expect(word not in Path("audit").read_text(), f"the log holds {word}")
search = tool("binnacle", "audit", "/l/005", "audit")
search.expect(0, "deleted in a range of 10 keys by root from 127.0.0.1:", "Changes by robot")
end(Path("audit").stat().st_mode & 0o77 == 0, f"{len(records('audit'))} records, in a file that must be private")
