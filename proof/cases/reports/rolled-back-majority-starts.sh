#!/bin/bash
# All three machines go back to their disk snapshots, which were taken one after the other while the cluster ran. That is how a failed
# upgrade is undone on a hypervisor, and how volume snapshots come back. etcd elects the newest log and serves. If a member must not decide
# this alone, one command should. A disk snapshot keeps a file's time of creation; a hard link does so here. Uses six ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

members = [start(i=i, of=3) for i in range(3)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not start')
for i, m in enumerate(members):
    for n in range(30): try_put(f'/k/{i}/{n}', 'v'); time.sleep(0.2)
    m.send_signal(signal.SIGSTOP); time.sleep(0.2)
    subprocess.run(['cp', '-a', '--sparse=always', f'd{i}', f'snapshot{i}'])
    if os.path.exists(f'd{i}/member/guard.json'):
        os.remove(f'snapshot{i}/member/guard.json'); os.link(f'd{i}/member/guard.json', f'snapshot{i}/member/guard.json')
    m.send_signal(signal.SIGCONT)
for m in members: m.kill(); m.wait()
for i in range(3): shutil.rmtree(f'd{i}'); os.rename(f'snapshot{i}', f'd{i}')
start(i=2, of=3)  # the newest first, then one at a time, so that the two older ones cannot elect each other
for i in range(2):
    m = start(i=i, of=3)
    serves(m, P + 2*i) or end(False, f'm{i} does not serve; exit code {m.poll()}; '
        + ('it "has lost data"' if 'has lost data' in open(f'log{i}').read() else 'see its log'))
end(True, 'the cluster serves from the newest snapshot')
P
