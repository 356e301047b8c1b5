"""A cluster is scaled to one each night and back to three each morning. After two returns it must still take 40 MB.

Pods 1 and 2 put the same data aside each time, so their volumes fill together. Here a volume has room for the member,
two such copies and 15 MB. The copies hold nothing that the cluster lacks.
"""

import atexit

from harness import end, run, stop, until
from harness.pods import Release, bring_up, own_node


def store(n: int) -> None:
    stored = until(lambda: any(each.exited() for each in returning) or first.put(f"k{n}", "x" * 250_000), 30)
    for each in returning:
        each.expect(not each.exited(), f"exits after {n // 4} MB")
    first.expect(stored, f"refuses a write after {n // 4} MB")


own_node()
prod = Release("prod", 1, replicas=3)
first, *returning = prod.pods[:3]
for each in returning:
    run("mount", "--mkdir", "-t", "tmpfs", "-o", "size=260m", "none", each.volume).require()
    atexit.register(run, "umount", each.volume)
prod.install()
for _ in range(2):
    prod.replicas = 1
    stop(*returning)
    prod.replicas = 3
    bring_up(*returning)
for n in range(160):
    store(n)
end(True, "it took 40 MB")
