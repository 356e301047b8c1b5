"""One flipped bit in a log record that holds a sector of zeros is damage, and the member must not cut its log there.

The acknowledged puts after it are only in the log. A sector that was never written is still repaired, with a warning.
etcd fails this: it takes both for a torn write.
"""

# @Covers(seconds = 14, paths = {"engine/wal/src/main"})

import shutil

from harness import Member, end, kill, real, sole, stop

member = sole()
stop(member)
database = member.data / "member/snap/db"
earlier = database.read_bytes()
member.start().up().write("blob", "\0" * 2000 + "MARK" + "\0" * 2000)
member.write("later", "acknowledged")
kill(member)
segment = next(member.data.glob("member/wal/*.wal"))
with segment.open("rb") as file:
    mark = file.read(1 << 20).index(b"MARK")

shutil.copytree(member.data, "for-etcd")
etcd = Member(2, "--data-dir=for-etcd", program=real(37)).start().up()
etcd.expect(etcd.get("later") == "acknowledged", "cannot read a record that counts its zeros")
kill(etcd)


def start_with(damage: bytes) -> bool:
    database.write_bytes(earlier)  # as if the member had died before its next commit
    with segment.open("r+b") as log:
        log.seek(mark)
        log.write(damage)
    return member.start().comes_up()


member.expect(not start_with(b"L") and member.logged("crc mismatch"), "does not refuse the flipped bit")
member.expect(start_with(bytes(4)) and member.logged("repaired WAL"), "does not repair a torn write, with a warning")
end(True, "a flipped bit stops the member, and a torn write is cut off with a warning")
