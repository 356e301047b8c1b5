#!/bin/bash
# A command with a copy button must reach the cluster that the page shows, as those of "binnacle doctor" do. Without
# --endpoints, "etcdctl compaction" fails, or compacts whichever member is local. The case runs none of the commands.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
put('/a', '1')
alarm = ask(URL + '/v3/maintenance/alarm', {'action': 'ACTIVATE', 'alarm': 'NOSPACE', 'memberID': ask(URL + '/v3/maintenance/status', {'': ''})['header']['member_id']})
if 'alarms' not in alarm: unfit(str(alarm))
api = console('--endpoints=' + URL)
cures = until(lambda: re.findall(r'etcdctl (?:compaction|defrag)[^"]*', json.dumps(api('cluster'))))
end(all(URL in cure for cure in cures), f'the page offers {cures[0]!r}')
P
