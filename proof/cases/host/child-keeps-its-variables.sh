#!/bin/bash
# Under a host's Java variables, etcdctl prints no more than etcd's. The command that it runs gets those, the locale and any other
# variable as they were.
# BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
start()
given = {name: 'mine' for name in 'self root bin dist mode java flags main cache tool one'.split()}
given.update(JAVA_TOOL_OPTIONS='-XX:+UseG1GC -XX:MaxRAMPercentage=75', JDK_JAVA_OPTIONS='', _JAVA_OPTIONS='-Xmx1k', LANG='xx_XX.UTF-8')
given.update({name: os.environ[name] for name in ('PATH', 'HOME', 'JAVA_HOME', 'BINNACLE_AOT') if name in os.environ})
for more in {}, {'LC_ALL': 'POSIX'}, {'BINNACLE_AOT': 'off'}:
    wanted = {**given, **more}
    lines = run(BIN + '/etcdctl', f'--endpoints=127.0.0.1:{P}', '--dial-timeout=30s', 'lock', 'a', 'env', env=wanted).stdout.splitlines()
    seen = {line for line in lines if not line.startswith(('ETCD_LOCK_', 'PWD=', 'SHLVL=', '_='))}
    changed = seen ^ {f'{name}={value}' for name, value in wanted.items()}
    if changed: end(False, f'with {more}, these differ: {sorted(changed)}')
end(True, 'nothing differs')
P
