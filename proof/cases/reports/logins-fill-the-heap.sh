#!/bin/bash
# A client logs in again for every request, and tokens last long (after etcd#22337). A member under a memory limit of 128 MiB
# keeps them within their share: it drops the longest unused, whose client is told to log in again, and keeps the one in use.
# The long user name only shortens the run, since each token keeps a copy of it. No counterpart in etcd, which knows no limit.
# BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: the preparation failed.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
member = start('--bcrypt-cost=4', '--auth-token-ttl=86400', BINNACLE_JAVA_OPTS='-XX:MaxRAM=128m')
serves(member) or broken('the member did not start')
name = 'a' * 30_000
for user in 'root', name: post('auth/user/add', name=user, password='pw') or broken('a user was refused')
post('auth/user/grant', user='root', role='root'); post('auth/enable') or broken('authentication is off')
def login(user): return (post('auth/authenticate', name=user, password='pw') or end(False, 'a login failed'))['token']
def read(token):
    c = http.client.HTTPConnection('127.0.0.1', P, timeout=30)
    c.request('POST', '/v3/kv/range', json.dumps({'key': b64('k')}), {'Authorization': token})
    return json.load(c.getresponse()).get('message', 'ok')
busy, idle = login('root'), login('root')
for n in range(300):
    login(name)
    if n % 5 == 0 and read(busy) != 'ok': end(False, f'the token in use was dropped after {n} logins')
page = call('/metrics')[1].splitlines()
used, most = (sum(float(l.split()[1]) for l in page if l.startswith(f'binnacle_limit_{w}{{limit="token_bytes"}}')) for w in ('used', 'max'))
told = read(idle)
end(0 < used <= most and told == 'etcdserver: invalid auth token',
    f'after 300 logins the tokens take {used:.0f} of {most:.0f} bytes, and the longest unused gets "{told}"')
P
