"""A follower whose file differs from the other two members' must not yield a backup that counts as verified.

A server that repairs or stops the follower first passes too.
"""

# @Covers(seconds = 36, paths = {"tools/etcdbrctl/src/main", "tools/toolkit/src/main", "engine/archive/src/main",
#     "harness/backups"})

import gzip
import time

from harness import cluster, end, expect, require, stop
from harness.backups import etcdbrctl, objects

m1, damaged, m3 = cluster(3, timeout=20)
m1.write("k", "GOODVALUE")
damaged.get("k")
time.sleep(1)  # for its database to be committed
stop(damaged)
damaged.forge_database(b"GOODVALUE", b"EVILVALUE")
require(m1.is_healthy_within(90) and damaged.start().is_healthy_within(90), "the cluster does not serve")
etcdbrctl("snapshot", "--once", f"--endpoints={damaged.url},{m1.url},{m3.url}")
is_spoilt = any(b"EVILVALUE" in gzip.decompress(each.read_bytes()) for each in objects("Full-*"))
expect(not is_spoilt or not etcdbrctl("status").ok, "the verified backup holds a value that two members never had")
end(True, "no wrong backup is called verified")
