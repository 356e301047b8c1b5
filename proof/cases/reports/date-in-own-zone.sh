#!/bin/bash
# restore.md takes "the output of date". In the Philippines that says PST for +08:00. On a machine in that zone it must not be read as
# -08:00, which is 16 hours later and includes the accident. No counterpart in etcd. Needs the time zone data.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

serves(start()) or broken('the member did not start')
def back_up():
    code, out = run('etcdbrctl', 'snapshot', '--once', f'--endpoints=http://127.0.0.1:{P}', '--store=store')
    code == 0 or broken(out)
try_put('a', 'sound'); back_up(); time.sleep(2); moment = int(time.time()); time.sleep(2); try_put('a', 'spoilt'); back_up()
for zone in ['Asia/Manila']:
    text = subprocess.check_output(['date', f'--date=@{moment}'], env={'TZ': zone, 'LC_ALL': 'C'}, text=True).strip()
    code, out = run('etcdbrctl', 'put-back', '--store=store', f'--endpoints=http://127.0.0.1:{P}', '--etcd-key=a', '--dry-run',
        '--show-values', '--to-time', text, TZ=zone)
    'sound' in out or end(False, f'"{text}" in {zone}, exit code {code}: ' + out.splitlines()[0].split('msg=')[-1])
end(True, 'the output of date names the moment')
P
