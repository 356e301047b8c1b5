"""What the cases about files of snapshots share."""
from case import *
LIVE = '--endpoints=' + URL
def run(program, *words):
    done = subprocess.run([f'{BIN}/{program}', *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=100)
    return done.returncode, ' | '.join(done.stdout.splitlines())
def save(file):
    os.makedirs(os.path.dirname(file) or '.', exist_ok=True)
    if run('etcdctl', LIVE, 'snapshot', 'save', file)[0]: unfit('no snapshot')
def put_back(place, *what): return run('binnacle', 'put-back', LIVE, '--snapshot=' + place, '--yes', *(what or ['--prefix=/config/']))
