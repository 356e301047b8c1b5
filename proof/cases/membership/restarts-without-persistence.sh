#!/bin/bash
# Three pods have no persistence. A container that restarts keeps its files, so it must keep its member too, also if all
# restart at once. If two pods are deleted at once, the third must go on with the data.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

prod = Release('prod', 1, 3, claims=False); prod.start(0, 1, 2); prod.expect(0, 1, 2); prod.write('kept')
def ids(): return {each['ID'] for each in prod.members(0)}
before = until(ids, 10)
for pods in (2,), (0, 1, 2):
    prod.stop(*pods); prod.start(*pods); prod.expect(0, 1, 2)
    if until(ids, 10) != before: end(False, f'a restart of the pods {pods} has changed the members')
prod.delete(1, 2)
kept = until(lambda: prod.has(0, 'kept'), 10)
end(kept, 'restarts keep the members, and pod 0 outlasts the others' if kept else 'the quorum has ended with two pods')
P
