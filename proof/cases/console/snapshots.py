"""What the cases about files of snapshots share."""
from case import *
LIVE = '--endpoints=' + URL
def get(key): return ''.join(base64.b64decode(kv['value']).decode() for kv in ask(URL + '/v3/kv/range', {'key': b64(key)}).get('kvs', []))
def broken(text): print('cannot tell: ' + text); sys.exit(2)
def run(program, *words):
    done = subprocess.run([f'{BIN}/{program}', *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=100)
    return done.returncode, ' | '.join(done.stdout.splitlines())
def save(file):
    os.makedirs(os.path.dirname(file) or '.', exist_ok=True)
    if run('etcdctl', LIVE, 'snapshot', 'save', file)[0]: broken('no snapshot')
def lose_all():
    ask(URL + '/v3/kv/deleterange', {'key': b64('/'), 'range_end': b64('0')}); ask(URL + '/v3/kv/compaction', {'revision': put('other', 'x')})
def put_back(place, *what): return run('binnacle', 'put-back', LIVE, '--snapshot=' + place, '--yes', *(what or ['--prefix=/config/']))
