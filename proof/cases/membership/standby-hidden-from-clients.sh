#!/bin/bash
# Tools that read the member list work as before a standby joined, and ours still find it. One that an earlier release has
# listed with its client URL changes over at its next start. Patroni and Go's clients move on at its refusal.
# Nobody adds one where k3s would promote it. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

ETCD = real(37); voters((1,), program=ETCD)
put(1, 'k3s/apiaddresses')
says(binnacle(1, 'member', 'add-standby', 'far2', '--peer-urls=' + peer(2)), 1, 'k3s runs this cluster')
call(1, 'kv/deleterange', key=b64('k3s/apiaddresses')); settings = add(2)

# A learner with this name publishes what the earlier standbys did.
launch(2, **{name: value.replace('far2', 'far2@standby') for name, value in settings.items() if name != 'BINNACLE_ROLE'})
until(lambda: listed(2).get('clientURLs'), 60) or broken('the learner does not join: ' + said(2))
says(binnacle(1, 'status'), 0, 'standby far2')
stop(2); launch(2, **settings); follows(2)
expect('clientURLs' not in listed(2), listed(2))
for program in (os.path.dirname(ETCD) + '/etcdctl', BIN + '/etcdctl'):
    for words in ('endpoint health', 'endpoint status', 'endpoint hashkv', 'defrag'):
        done = subprocess.run([program, '--endpoints=' + client(1), *words.split(), '--cluster'], capture_output=True, text=True)
        expect(done.returncode == 0 and client(2) not in done.stdout + done.stderr, done)
says(binnacle(1, 'status'), 0, client(2), 'standby far2 is at most')
for release in (35, 36, 37):
    for _ in range(12):
        done = subprocess.run([os.path.dirname(real(release)) + '/etcdctl', f'--endpoints={client(1)},{client(2)}', 'put', 'a', 'b'], capture_output=True)
        expect(done.returncode == 0, done)
asked = http.client.HTTPConnection(client(2)[7:], timeout=10); asked.request('POST', '/v3/lease/grant', '{"TTL": 30}')
answer = json.load(asked.getresponse())
end(answer.get('code') == 14, f'clients do not see the standby, and one that asks it gets {answer}')
P
