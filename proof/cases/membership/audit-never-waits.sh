#!/bin/bash
# A member starts, serves and stops although its audit log cannot be opened, or is a pipe that nobody reads. It
# declares what it has lost, and rotation bounds the files. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

def flood(): expect(call(1, 'kv/txn', success=[dict(request_put=dict(key=b64(f'{i:0250}'))) for i in range(128)]), 'no write')
def dropped(): return metric(1, 'binnacle_audit_dropped_total')
def overflows():
    before = dropped()
    for _ in range(50): flood()
    return dropped() - before > 75 # 50 of them can be connections, which are dropped first
os.mkfifo('pipe'); voters((1,), BINNACLE_AUDIT_LOG='pipe'); expect(until(overflows, 120), 'no change is dropped')
expect('audit records since its start' in binnacle(1, 'doctor')[1], 'the doctor has no note')
running['reader'] = subprocess.Popen(['cat', 'pipe'], stdout=open('piped', 'w'))
expect(until(lambda: put(1) and '"op":"gap"' in open('piped').read(), 60), 'no line names the gap')
says(tool('binnacle', 'audit', 'k', 'piped'), 2, 'Gap: entries')
running['reader'].send_signal(signal.SIGSTOP)
for _ in range(10): flood()
running[1].terminate(); expect(until(lambda: exited(1), 20), 'the pipe keeps the member from stopping')

open('logs', 'w').close(); voters((1,), BINNACLE_AUDIT_LOG='logs/audit.log', BINNACLE_AUDIT_MEGABYTES='2')
expect(until(dropped, 20), 'a failed write is not counted'); os.remove('logs')
expect(until(lambda: put(1) and any(r['op'] == 'put' for r in records('logs/audit.log')), 20), 'the log does not go on')
says(tool('binnacle', 'audit', 'k', 'logs'), 2, 'Gap: entries') # although the start is lost too
for _ in range(150): flood()
expect(until(lambda: len(os.listdir('logs')) == 10 or flood(), 30), os.listdir('logs'))
put(1, 'last'); running[1].terminate(); running[1].wait()
says(tool('binnacle', 'audit', 'last', 'logs'), 0, 'written', 'No gaps')
end(True, 'the member served throughout, and declared its gap')
P
