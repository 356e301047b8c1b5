#!/bin/bash
# The API server also takes its encryption file as `apiVersion: v1`, `kind: EncryptionConfig` (k8s.io/apiserver, pkg/apis/apiserver/v1), and
# many clusters that were set up by hand have it so. `binnacle get` must take what the API server takes. No counterpart in etcd. Needs openssl.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

serves(start()) or broken('the member did not start')
key, iv = os.urandom(32), os.urandom(16)
plain = json.dumps({'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': 'c'}, 'data': {'colour': 'teal'}}).encode()
sealed = subprocess.run(['openssl', 'enc', '-aes-256-cbc', '-K', key.hex(), '-iv', iv.hex()], input=plain, stdout=subprocess.PIPE).stdout
try_put('/registry/configmaps/shop/c', b'k8s:enc:aescbc:v1:first:' + iv + sealed)
for version, kind in (('apiserver.config.k8s.io/v1', 'EncryptionConfiguration'), ('v1', 'EncryptionConfig')):
    json.dump({'apiVersion': version, 'kind': kind, 'resources': [{'resources': ['configmaps'],
        'providers': [{'aescbc': {'keys': [{'name': 'first', 'secret': b64(key)}]}}]}]}, open('keys.json', 'w'))
    code, out = run('binnacle', 'get', '/registry/configmaps/shop/c', f'--endpoints=127.0.0.1:{P}', '--dial-timeout=30s',
        '--encryption-config=keys.json')
    'teal' in out or end(False, f'{kind}: {out}')
end(True, 'both kinds open the value')
P
