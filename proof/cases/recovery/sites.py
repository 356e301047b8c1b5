"""What the cases of drills and recoveries share: sole members at several addresses, and one store."""
import re
from case import *
PROD, DRILL, REAL = P, P + 2, P + 4
def url(port): return f'http://127.0.0.1:{port}'
def named(name, port):
    return f'--name={name}', f'--data-dir={name}', f'--initial-advertise-peer-urls={url(port + 1)}', f'--initial-cluster={name}={url(port + 1)}'
def serve(name, port):
    log = start('etcd', *named(name, port), f'--listen-client-urls={url(port)}', f'--advertise-client-urls={url(port)}', f'--listen-peer-urls={url(port + 1)}')
    until(lambda: 'serving client traffic' in log())
    return started[-1]
def stop(process): process.terminate(); process.wait()
def write(port, value): ask(url(port) + '/v3/kv/put', {'key': b64('/a'), 'value': b64(value)})
def br(*words, host=None):
    apart = ['unshare', '-ru', 'sh', '-c', f'hostname {host} && exec "$@"', '-'] if host else []
    return subprocess.run([*apart, BIN + '/etcdbrctl', *words, '--store-folder=store'], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=200)
def need(done, code=0):
    if done.returncode != code: end(False, f'{done.args[-3:]} exits with {done.returncode}: {done.stdout[-600:].strip()}')
    return done.stdout
def once(port, *more, **how): return need(br('snapshot', '--once', '--endpoints=' + url(port), *more, **how))
def restore(name, port, *more): return need(br('restore', *named(name, port), *more))
def advice(text): return re.search(r'etcdbrctl (accept[^`"\n]*)', text)[1].split()
def plain_restore_gives(value):
    restore('next', P + 6); serve('next', P + 6)
    found = base64.b64decode(ask(url(P + 6) + '/v3/kv/range', {'key': b64('/a')})['kvs'][0]['value']).decode()
    end(found == value, f'a plain restore has the keys of "{found}"')
