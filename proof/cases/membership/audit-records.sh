#!/bin/bash
# The audit log names users, branches, ranges, leases and refusals, skips only requests for keys, escapes keys, and
# holds no value, password or token. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

def ask(token, path, **body):
    conn = http.client.HTTPConnection(client(1)[7:], timeout=20)
    conn.request('POST', '/v3/' + path, json.dumps(body), {'Authorization': token})
    return json.loads(conn.getresponse().readline())
def found(**fields): return [r for r in records('audit') if fields.items() <= r.items()]
def putting(key, **more): return dict(key=b64(key), value=b64('SECRET'), **more)
voters((1,), '--bcrypt-cost=4', BINNACLE_AUDIT_LOG='audit', BINNACLE_AUDIT='all', BINNACLE_AUDIT_SKIP='robot')
for name in ('root', 'robot', 'guest'): call(1, 'auth/user/add', name=name, password='SECRET')
for name in ('root', 'robot'): call(1, 'auth/user/grant', user=name, role='root')
call(1, 'auth/enable')
root, robot, guest = (call(1, 'auth/authenticate', name=name, password='SECRET')['token'] for name in ('root', 'robot', 'guest'))
for name in ('root', 'SECRET'): call(1, 'auth/authenticate', name=name, password='SECRET2')
ask(guest, 'kv/put', **putting('forbidden')); ask('SECRET.1', 'kv/range', key=b64('k'))
ask(robot, 'kv/put', **putting('skipped')); ask(robot, 'kv/range', key=b64('skipped')); ask(robot, 'auth/role/add', name='r')
ask(root, 'auth/user/changepw', name='guest', password='SECRET3'); ask(root, 'lease/grant', ID=10, TTL=600)
ask(root, 'kv/txn', compare=[dict(target='VALUE', **putting('k'))], success=[dict(request_put=putting('untaken'))],
    failure=[dict(request_put=putting(f'/l/{i:03}', lease=10)) for i in range(120)])
ask(root, 'kv/deleterange', key=b64('/l/000'), range_end=b64('/l/010')); ask(root, 'lease/revoke', ID=10)
ask(root, 'kv/put', **putting('a\n\x1b[2J')); ask(root, 'kv/range', key=b64('read')); ask(root, 'watch', create_request=dict(key=b64('w')))
ask(root, 'maintenance/snapshot'); ask(root, 'maintenance/defragment')
ask(root, 'cluster/member/add', peerURLs=[peer(2).replace('//', '//u:SECRET@')], isLearner=True)
for _ in range(300): call(1, 'kv/range', key=b64('flood'))
running[1].terminate(); running[1].wait()

for fields in (dict(op='denied', method='authenticate', name='root'), dict(op='denied', user='guest', key='forbidden'),
        dict(op='auth-role-add', user='robot'), dict(op='txn', branch='failure'), dict(op='lease-revoke', deleted=110, last='/l/119'),
        dict(key='a%0A%1B[2J'), dict(method='range', key='read', user='root'), dict(method='watch', key='w'), dict(method='snapshot'),
        dict(method='defragment'), dict(method='member-add', user='root'), dict(op='member-add', learner=True), dict(op='stop')):
    expect(len(found(**fields)) == 1, f'{len(found(**fields))} records have {fields}')
expect(found(op='connect', user='robot'), 'a connection is hidden')
counted = sum(r['more'] for r in found(source='127.0.0.1'))
expect(counted > 0 and counted + len(found(key='flood')) == 300, f'{counted} refusals are counted')
for word in ('SECRET', b64('SECRET'), '$2a$', 'skipped', 'untaken', *(token.split('.')[0] for token in (root, robot, guest))):
    expect(word not in open('audit').read(), 'the log holds ' + word)
says(tool('binnacle', 'audit', '/l/005', 'audit'), 0, 'deleted in a range of 10 keys by root from 127.0.0.1:', 'Changes by robot')
end(os.stat('audit').st_mode & 0o77 == 0, f'{len(records("audit"))} records, in a file that must be private')
P
