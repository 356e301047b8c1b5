#!/bin/bash
# All three machines go back to disk snapshots that were taken some seconds apart, as a nightly job takes them. etcd starts,
# elects a member with a newer log, and serves. A disk snapshot keeps the files' times of creation; a hard link to
# guard.json stands for that here.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

def snapshot(n):
    running[n].send_signal(signal.SIGSTOP); time.sleep(0.2)
    subprocess.run(['cp', '-a', f'd{n}', f's{n}'], check=True)
    if os.path.exists(f'd{n}/member/guard.json'):
        os.remove(f's{n}/member/guard.json'); os.link(f'd{n}/member/guard.json', f's{n}/member/guard.json')
    running[n].send_signal(signal.SIGCONT)
for n in (1, 2, 3): start(n)
serving(1, 2, 3); put(1, 'before') or broken('no write'); write(1, 3)
snapshot(1); write(1, 6); snapshot(2); write(1, 6); snapshot(3)
stop(1, 2, 3); wipe(1, 2, 3)
for n in (1, 2, 3): os.rename(f's{n}', f'd{n}')
for n in (3, 2, 1): start(n)
if until(lambda: exited(1) and exited(2) or any(put(n) and has(n, 'before') for n in (1, 2, 3)), 30) and not (exited(1) and exited(2)):
    time.sleep(3)
    if any(put(n) for n in (1, 2, 3)): end(True, 'the cluster serves')
end(False, f'no member serves; {sum(map(exited, (1, 2, 3)))} have exited. m2: ' + said(2))
P
