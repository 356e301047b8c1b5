#!/bin/bash
# The leader dies while a follower forwards writes. Once there is a new leader, a new write must not wait for the lost ones. Six ports.
export BINNACLE_AUTOPILOT_ACTIONS=hold-writes=on
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

members = [start(i=i, of=3, BINNACLE_JAVA_OPTS='-XX:ActiveProcessorCount=2') for i in range(3)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not start')
old = find_leader(); rest = [i for i in range(3) if i != old]; via = rest[0]
post('lease/grant', via, TTL=600) or broken('no lease'); time.sleep(1.2); put('warm', i=via)
members[old].kill(); ended = []
for n in range(64): threading.Thread(target=lambda n=n: put(f'k{n}', i=via) or ended.append(n), daemon=True).start()
until(lambda: any(leads(i) for i in rest), 5) and not ended or broken('no new leader in time')
began = time.time(); done = put('new', i=via); took = time.time() - began
end(bool(done) and not ended, f'under the new leader a put took {took:.1f} s; {len(ended)} lost writes had timed out by then')
P
