"""Real etcd 3.5 to 3.7 reads, writes and defragments a file with checksums, and Binnacle then raises no false alarm.

It gives etcd's pages their checksums by itself. etcd's defragmentation also frees a damaged file of them.
A second member keeps the cluster at etcd's version. No counterpart in etcd.
"""

import os
from pathlib import Path

from harness import BIN, Member, cluster, end, real, run, stop, tool, until, wipe

WITHOUT = "binnacle_db_without_checksums_bytes"


def take_turns(etcd: Path) -> None:
    witness, member = cluster(2, program=etcd, timeout=30)
    database = member.data / "member/snap/db"
    values: dict[str, str] = {}

    def swap(program: Path) -> Member:
        """Checks the file, starts the program on it, and writes values that share a page, fill one and overflow it."""
        stop(member)
        run(real(37).with_name("bbolt"), "check", database).expect(0, "OK")
        tool("etcdutl", "snapshot", "status", database).expect(0)
        member.program = program
        member.start().up()
        member.expect(all(member.get(key) == value for key, value in values.items()), f"has other values as {program}")
        for n in range(45):
            values[key := f"/{len(values)}"] = os.urandom((40, 1000, 6000)[n % 3]).hex()
            member.write(key, values[key], seconds=30)
        return member

    def await_checksums() -> None:
        member.expect(until(lambda: member.metric(WITHOUT) == 0, 90), "adds no checksums")
        member.expect(not member.metric("binnacle_damaged_page") and not member.logged("damaged"), "sees damage")

    swap(BIN / "etcd")
    swap(etcd)
    swap(BIN / "etcd")
    await_checksums()
    swap(etcd).etcdctl("defrag", "--command-timeout=30s").require()
    swap(BIN / "etcd")
    await_checksums()
    stop(member)
    old = values["/1"].encode()  # lies in a page that etcd's defragmentation wrote
    member.alter_database(old, b"x" + old[1:])
    tool("etcdutl", "snapshot", "status", database).expect(2, "does not match its checksum")
    run(etcd.with_name("etcdutl"), "defrag", f"--data-dir={member.data}").require()
    tool("etcdutl", "snapshot", "status", database).expect(0)
    wipe(witness, member)


for release in (35, 36, 37):
    take_turns(real(release))
end(True, "etcd 3.5, 3.6 and 3.7 took turns with Binnacle on one file, which got its checksums back each time")
