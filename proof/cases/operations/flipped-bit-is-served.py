"""A sole member gets one flipped bit in a value, and later one in the byte that says that authentication is on.

While it runs, it must refuse that value and a snapshot, serve the rest, and say so. It must not start on either file,
and the tools must refuse them too. etcd serves the wrong value, and serves without a login.
"""

# @Covers(seconds = 23, paths = {"engine/bolt/src/main"})

import shutil

from harness import end, expect, kill, sole, stop, tool, until

member = sole()
database = member.data / "member/snap/db"
member.write("/account", "balance=1000000")
for n in range(8):  # so that later writes leave its page alone
    member.write(f"/other/{n}", "x" * 3000)
member.require(until(lambda: b"/other/7" in database.read_bytes(), 30), "commits nothing")


def write_balance(digit: bytes) -> None:
    """Changes the value in place, since the member has the file mapped."""
    with database.open("r+b") as file:
        content = file.read()
        at = -1
        while (at := content.find(b"balance=", at + 1)) >= 0:
            file.seek(at + len(b"balance="))
            file.write(digit)


def expect_refusal(what: str) -> None:
    member.expect(not member.start().comes_up(), f"serves with {what}")
    member.expect(member.logged("restore a backup"), f"does not say what to do about {what}")


write_balance(b"9")
member.expect(until(lambda: not member.has("/account"), 30), "serves a wrong value")
member.etcdctl("get", "/", "--prefix").expect(1, 'holds the value of "/account"', "restore that backup")
member.etcdctl("put", "/account", "--ignore-value").expect(1, 'holds the value of "/account"')
member.etcdctl("endpoint", "hashkv").expect(1, "a damaged page")
member.etcdctl("watch", "/account", "--rev=1").expect(5, "a damaged page")
member.expect(member.get("/other/7") and member.put("/new"), "does not serve the rest")
member.expect(until(lambda: member.logged("/account at revision 2"), 30), "does not name the key")
expect("balance" not in member.log(), "the log shows the value")
member.etcdctl("snapshot", "save", "saved.db").expect(5, "a damaged page")
member.binnacle("status").expect(3, "has a damaged page")
for words in "role add w", "role grant-permission w write /account", "user add w:pw", "user grant-role w w":
    member.etcdctl(*words.split()).require()
member.enable_authentication("pw")
refusal = member.etcdctl("--user=w:pw", "put", "/account", "--ignore-value").expect(1, "a damaged page")
expect("/account" not in refusal, "names a key to a user who may not read it")
kill(member)
expect_refusal("a wrong value")
shutil.copy(database, "copy.db")
tool("etcdutl", "snapshot", "status", "copy.db").expect(2, "does not match its checksum")
tool("etcdutl", "snapshot", "restore", "--skip-hash-check", "copy.db").expect(1, "does not match its checksum")

write_balance(b"1")
stop(member.start().up())
member.alter_database(b"authEnabled\1", b"authEnabled\0")
expect_refusal("authentication switched off")
end(True, "no flipped bit is served, and the member names the key")
