"""Debian 12 and Ubuntu 24.04 ship etcd 3.4, which has no AuthStatus.

Its snapshots, changes and users must be backed up, verified, put back and restored. This needs its program in ETCD34,
or where .ci/install unpacks it.
"""

# @Covers(seconds = 36, paths = {"tools/etcdbrctl/src/main", "tools/toolkit/src/main", "engine/archive/src/main",
#     "harness/backups"})

import json
import os
from pathlib import Path

from harness import BIN, ROOT, Json, Process, b64, end, expect, run, skip, sole, stop, until
from harness.backups import STORE, back_up, etcdbrctl
from harness.servers import exchange

OLD = Path(os.environ.get("ETCD34", ROOT / "proof/interop/target/etcd34/usr/bin/etcd"))
LOGIN = ("--etcd-username=root", "--etcd-password-file=password")
PERIODS = ("--delta-snapshot-period=1s", "--extra-snapshot-interval=1s")
SCHEDULES = ("--schedule=@every 24h", "--verification-schedule=@every 24h")


def as_root(method: str, **body: object) -> Json:
    token = member.insist("auth/authenticate", name="root", password="secret")["token"]
    answer = exchange(member.connect(), f"/v3/{method}", body, {"Authorization": token})
    expect(answer.ok, f"{method} fails: {answer.text}")
    return dict(json.loads(answer.text))


def writer_logs(text: str, times: int = 1) -> None:
    writer.expect(until(lambda: writer.logged(text) >= times, 60), f'does not log "{text}"')


if not OLD.exists() or "Version: 3.4." not in run(OLD, "--version").out:
    skip("etcd 3.4; run .ci/install")
Path("password").write_text("secret\n")
member = sole(program=OLD)
member.write("a", "old")
member.insist("kv/compaction", revision=member.write("a", "kept"), physical=True)
member.write("c", "kept")
back_up(member)
for role in "root", "app":
    member.insist("auth/role/add", name=role)
member.enable_authentication("secret")

writer = Process("writer")
writer.launch([BIN / "etcdbrctl", "snapshot", member.endpoints, STORE, *LOGIN, *PERIODS, *SCHEDULES])
writer_logs("verified")
as_root("lease/grant", ID=7, TTL=900)
as_root("kv/put", key=b64("b"), lease=7)
as_root("auth/role/grant", name="app", perm={"key": b64("a")})
writer_logs("verified", times=2)
as_root("kv/deleterange", key=b64("a"))
writer_logs("-00000006-")
etcdbrctl("put-back", member.endpoints, *LOGIN, "--to-revision=5", "--prefix=a", "--yes").expect()
writer_logs("-00000007-")
stop(writer)
writer.expect(not writer.logged("level=error"), "has logged an error")
expect(writer.logged("saved v2/Full") == 2, "not one full snapshot for each change of users and roles")
etcdbrctl("verify").expect()

stop(member)
etcdbrctl("restore", "--latest", *member.identity()).expect()
member.start().up()
expect(b64("kept") in str(as_root("kv/range", key=b64("a"))), "the key that was put back is not restored")
expect(b64("a") in str(as_root("auth/role/get", role="app")), "the permission is not restored")
expect(as_root("lease/timetolive", ID=7).get("grantedTTL") == "900", "the lease is not restored")
back_up(member, *LOGIN)
end(True, "etcd 3.4 is backed up, put back and restored")
