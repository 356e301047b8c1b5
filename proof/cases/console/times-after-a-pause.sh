#!/bin/bash
# A change that was made while the console slept (a closed laptop, a broken tunnel) must not be dated to its waking.
# It may have no time, or a span. A wrong one misleads the reader, and makes "as it was at TIME" undo too much.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import datetime
member(); api = console('--endpoints=' + URL); put('/a', '1'); api('usage')
started[-1].send_signal(signal.SIGSTOP); time.sleep(1)
ask(URL + '/v3/kv/deleterange', {'key': b64('/a')}); made = time.time()
time.sleep(20); started[-1].send_signal(signal.SIGCONT)
said = until(lambda: api('changes', kind='deleted').get('changes'))[0]['time']
late = said and datetime.datetime.fromisoformat(said.replace('Z', '+00:00')).timestamp() - made
end(not said or abs(late) < 5, f'the deletion is dated {late:.0f} s after it was made' if said else 'the deletion has no exact time')
P
