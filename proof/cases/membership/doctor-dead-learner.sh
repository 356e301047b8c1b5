#!/bin/bash
# A learner has lost its data, say half way through a replacement. The doctor's cure, carried out word for word, must make a
# new place for it. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2): start(n, cluster=(1, 2))
serving(1, 2)
until(lambda: call(1, 'cluster/member/add', peerURLs=[peer(3)], isLearner=True), 20) or broken('member add fails')
start(3, '--initial-cluster-state=existing')
until(lambda: any(m.get('name') == 'm3' for m in members(1)), 40) or broken('m3 did not join')
old = [m['ID'] for m in members(1) if m['name'] == 'm3']; stop(3); wipe(3)
findings = json.loads(tool('binnacle', 'doctor', '-w', 'json', '--endpoints=' + client(1))[1])['findings']
cures = [c.split() for f in findings for c in f['cure'] if 'member replace' in c and 'NEW_NAME' not in c] or broken('no cure is named')
text = tool('binnacle', *cures[0][1:], '--endpoints=' + client(1), '--wait=10s')[1]
end(old[0] not in [m['ID'] for m in members(1)], f'"{" ".join(cures[0])}" says: ' + ' '.join(text.split())[:200])
P
