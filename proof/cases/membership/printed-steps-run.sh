#!/bin/bash
# A member that has exited names the steps on its files. Each must work as it is printed, in any directory, also with a
# --wal-dir and with spaces in the paths. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import glob, re

PLACE = ('--data-dir=my data', '--wal-dir=my log')
def paste(pattern):
    until(lambda: exited(3), 60) or end(False, 'm3 does not exit: ' + said(3))
    texts = [str(value) for line in open('log3') if line.startswith('{') for value in json.loads(line).values()]
    found = [m[1] for text in texts if (m := re.search(pattern, text))] or end(False, f'no {pattern} in: ' + said(3))
    done = subprocess.run(f'{BIN}/{found[-1]}', shell=True, cwd='/', stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    done.returncode == 0 or end(False, f'{found[-1]} says {done.stdout}')

start(1); start(2); start(3, *PLACE); serving(1, 2, 3); put(1, 'kept'); stop(3)
shutil.rmtree('my data'); shutil.rmtree('my log')
start(3, *PLACE, cluster=(3,)); until(lambda: exited(3), 60) or broken('the wiped member runs')

stop(1, 2); start(3, *PLACE, cluster=(3,))  # its verdict stands without the others
paste('run: (binnacle set-aside guard.json .*)')
start(3, *PLACE, cluster=(3,)); until(lambda: page(3, '/readyz') == 'ok\n', 60) or end(False, 'it does not use its data: ' + said(3))
stop(3); shutil.rmtree('my data'); shutil.rmtree('my log')

start(1); start(2); serving(1, 2); start(3, *PLACE, cluster=(3,))
paste("'(binnacle set-aside member .*?)' on its host")
glob.glob('my data/quarantine-*/member/snap/db') and glob.glob('my log.quarantine-*/*.wal') or end(False, 'the old data is gone')
running[0] = subprocess.Popen([BIN + '/binnacle', 'member', 'replace', 'm3', '--endpoints=' + client(1)], stdout=subprocess.DEVNULL)
until(lambda: any(m.get('isLearner') for m in members(1)), 90) or broken('no learner was added')
start(3, *PLACE, '--initial-cluster-state=existing')
until(lambda: has(3, 'kept'), 90) or end(False, 'the new member does not serve: ' + said(3))
end(True, 'the printed steps bring the member back')
P
