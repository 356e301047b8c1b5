"""A grant that repeats a range with fewer rights takes the others away, also on an etcd member of the same cluster.

etcd fails this where another permission begins at the same key: it keeps the wider one.
"""

# @Covers(seconds = 15, paths = {"member/state/credentials"})

from harness import end, members, real, serving, until

ours, etcd = members(2)
etcd.program = real(37)
serving(ours.start(), etcd.start())
ours.etcdctl("user", "add", "alice:secret").require()
ours.etcdctl("role", "add", "app").require()
ours.etcdctl("user", "grant-role", "alice", "app").require()
for grant in "read /app", "readwrite /app --prefix", "read /app --prefix":
    ours.etcdctl("role", "grant-permission", "app", *grant.split()).require()
ours.enable_authentication("secret")
etcd.require(until(lambda: etcd.call("auth/authenticate", name="root", password="secret"), 30), "takes no login")

for member in ours, etcd:
    member.etcdctl("--user=alice:secret", "get", "/app/x").expect()
    member.etcdctl("--user=alice:secret", "put", "/app/x", "1").expect(1, "permission denied")
end(True, "alice can read, and write on neither member")
