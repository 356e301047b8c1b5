#!/bin/bash
# A cluster is scaled to one each night and back to three each morning. Pods 1 and 2 then put the same data aside each
# time, so their volumes fill together. Here a volume has room for the member, two such copies and 15 MB. After two
# returns the cluster must still take 40 MB. The copies hold nothing that the cluster lacks.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

for n in (1, 2): sh(f'mkdir prod{n}; mount -t tmpfs -o size=260m none prod{n}')
prod = Release('prod', 1, 3); prod.start(0, 1, 2); prod.expect(0, 1, 2)
for night in range(2):
    prod.replicas = 1; prod.stop(1, 2); prod.replicas = 3; prod.start(1, 2); prod.expect(1, 2)
exits = []
def stored(key):
    for n in (1, 2):
        if prod.pods[n].poll() is not None: exits.append(prod.said(n)); prod.start(n)
    return len(exits) >= 6 or prod.put(0, key, 'x' * 250000)
for i in range(160):
    if not until(lambda: stored(f'k{i}'), 30) or len(exits) >= 6: break
if not exits: end(i == 159, f'it took {(i + 1) // 4} MB')
end(False, f"with {len(glob.glob('prod1/data/quarantine-*'))} copies on each volume, pods 1 and 2 exit {len(exits)} times within {(i + 1) // 4} MB: " + exits[-1].split(': ')[-1])
P
