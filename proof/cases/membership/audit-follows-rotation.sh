#!/bin/bash
# Another program renames, compresses, truncates or deletes the audit log, or replaces its directory. The member goes on
# in a file that says whose it is, and what is lost is declared. The time up to which the files know advances while the
# member is idle, but not while it is cut off. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *
from datetime import datetime

LOG = 'logs/audit.log'
def shell(script): # a mark between two of its steps would make the directory anew
    running[1].send_signal(signal.SIGSTOP); subprocess.run(script, shell=True, check=True); running[1].send_signal(signal.SIGCONT)
def audit(key, *files): return tool('binnacle', 'audit', key, *files)
def recorded(key):
    until(lambda: put(1, key), 30) or broken('no write')
    expect(until(lambda: any(r.get('key') == key for r in records(LOG)), 20), f'the file at the path lacks the put after: {key}')
def rotate(script):
    before = metric(1, 'binnacle_audit_reopened_total'); shell(script); recorded(script)
    expect(records(LOG)[0]['op'] == 'reopen' and records(LOG)[0]['name'] == 'm1', records(LOG)[0])
    expect(metric(1, 'binnacle_audit_reopened_total') > before, 'not counted: ' + script)
def seconds(text): return datetime.fromisoformat(text.replace('Z', '+00:00')).timestamp()
def marked_after(moment):
    expect(until(lambda: any(r['op'] == 'mark' and seconds(r['time']) > moment for r in records(LOG)), 40), 'no mark')
def known(): return seconds(says(audit('k', LOG), 0, 'know up to ', 'Changes by robot').split('know up to ')[1][:20])

start(1, cluster=(1, 2), BINNACLE_AUDIT_LOG=LOG, BINNACLE_AUDIT_SKIP='robot'); start(2, cluster=(1, 2), BINNACLE_AUDIT_LOG='stdout')
serving(1, 2); recorded('first')
rotate('mv logs/audit.log logs/1')
rotate('mv logs/audit.log logs/2 && touch logs/audit.log && xz logs/2')
rotate('mv logs old && mkdir logs')
until(lambda: call(1, 'kv/deleterange', key=b64('first')), 30); recorded('last')
says(audit('first', 'old', 'logs'), 0, 'written', 'deleted', 'No gaps')

shell('cp logs/audit.log old/3'); recorded('after the copy'); recorded('before the truncation'); rotate(': >logs/audit.log')
says(audit('first', 'old', 'logs'), 2, 'Gap: entries')
rotate('rm -r logs')
says(audit('first', 'logs'), 0, 'No change of this key', 'Changes before')

expect(metric(1, 'binnacle_audit_dropped_total') == 0, 'a rotation has cost records')
shell('mv logs kept && touch logs'); until(lambda: put(1, 'lost'), 30)
expect(until(lambda: metric(1, 'binnacle_audit_dropped_total'), 20), 'a record that reached no file is not counted')
rotate('rm logs')
says(audit('lost', 'kept', 'logs'), 2, 'Gap: entries')

rotate('rm logs/audit.log'); idle = time.time(); marked_after(idle + 4)
expect(known() > idle, 'an idle member does not vouch for the time')
stop(2); cut = time.time(); marked_after(cut + 4)
expect(known() <= cut, 'a member without a quorum vouches for the time')
says(subprocess.getstatusoutput(f'cat log2 | "{BIN}/binnacle" audit first -'), 0, 'deleted', 'No gaps')
end(True, 'the log followed seven rotations, and declared each loss and its end')
P
