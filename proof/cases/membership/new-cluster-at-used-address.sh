#!/bin/bash
# A new cluster of one, with another name and another token, starts at an address that a dead member of some other cluster
# had. That cluster still dials there. The new member has lost nothing, and must serve.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2, 3): start(n)
serving(1, 2, 3); stop(3); wipe(3)
FLAGS = ['--name=other', '--initial-cluster=other=' + peer(3), '--initial-cluster-token=another']
start(3, *FLAGS)
if until(lambda: exited(3) or put(3), 30) and not until(lambda: exited(3), 3): end(True, 'it serves')
first = said(3); stop(1, 2); start(3, *FLAGS); until(lambda: exited(3) or put(3), 30)
end(False, 'it exits' + (', and again when the other cluster is gone' if exited(3) else '') + ': ' + first)
P
