"""Three members have 256 MiB each, and an index that is 79% full. One bit of a value flips in one database.

That member must be repaired in its process, although two indexes do not fit. No counterpart in etcd.
"""

from harness import b64, cluster, end, expect, memory, puts, stop, until
from harness.members import SLOW_ELECTIONS

GOOD = "the-right-value-" * 4


def is_good() -> bool:
    return b64(GOOD) in [pair["value"] for pair in damaged.call("kv/range", key=b64("marked")).get("kvs", [])]


m1, _, damaged = cluster(3, "--max-txn-ops=1000", *SLOW_ELECTIONS, env=memory(256))
m1.write("marked", GOOD)
damaged.require(until(lambda: damaged.metric("binnacle_hash_compared_timestamp_seconds"), 90), "compares no keys")
for part in range(142):  # so that nothing warns yet
    m1.insist("kv/txn", 60, success=puts(f"/k/{part}/{n}/".ljust(500, "x") for n in range(1000)))
damaged.require(until(is_good, 60), "did not catch up")
used, most = (damaged.metric(f'binnacle_limit_{which}{{limit="index_bytes"}}') for which in ("used", "max"))
stop(damaged)
damaged.forge_database(GOOD.encode(), b"T" + GOOD[1:].encode())

damaged.start()
until(lambda: damaged.exited() or is_good(), 200)
damaged.expect(is_good(), f"was not repaired, with its index {used / most:.0%} full")
expect((damaged.data / "member/snap/db.damaged").exists(), "the damaged database is not kept")
end(True, f"with its index {used / most:.0%} full, the member was repaired")
