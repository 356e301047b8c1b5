#!/bin/bash
# Both members of a cluster are removed at the same time, as by two stop hooks. One call fails, and the last member keeps
# the data and serves, as it does when the calls come one after the other.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from overlap import *

leader, other = found(2)
ids = {n: call(n, 'maintenance/status')['header']['member_id'] for n in (other, leader)}
together([other], [(leader, 'remove', {'ID': each}) for each in ids.values()])
if not until(lambda: exited(leader) or exited(other), 30): broken('no member was removed')
serves = until(lambda: put(leader) or put(other), 30)
end(serves, 'one member is left, and serves' if serves else 'nobody serves: ' + said(leader))
P
