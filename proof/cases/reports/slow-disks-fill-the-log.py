"""All three disks take 10 ms to sync, and four clients write. As on etcd, no entry may be logged as missing."""

from concurrent.futures import ThreadPoolExecutor

from harness import cluster, end, require

three = cluster(3, sync_seconds=0.01, timeout=30)
with ThreadPoolExecutor(4) as clients:
    written = sum(map(bool, clients.map(three[0].put, map(str, range(200)))))
require(written > 100, "most writes failed")
lines = sum(each.logged("missing from unstable") for each in three)
end(lines == 0, f"{lines} lines about the unstable log for {written} writes")
