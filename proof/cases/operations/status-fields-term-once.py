"""`endpoint status -w fields` prints RaftTerm once, since etcd 3.7.2 (pull 22208), so that grep finds one number."""

# @Covers(seconds = 14, paths = {"tools/etcdctl/src/main"})

from harness import end, sole

count = sole().etcdctl("--command-timeout=30s", "endpoint", "status", "-w", "fields").text.count('"RaftTerm"')
end(count == 1, f"lines with RaftTerm: {count}")
