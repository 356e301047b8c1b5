"""What the cases of put-back, export and import share. Importing it starts the member."""
import re
from case import *
def run(program, *words, **how):
    how = {'stdout': subprocess.PIPE, 'input': '', **how}
    return subprocess.run([f'{BIN}/{program}', *words, '--endpoints=' + URL], stderr=subprocess.PIPE, text=True, timeout=100, **how)
def delete(key): ask(URL + '/v3/kv/deleterange', {'key': b64(key)})
def thing(kind, name, meta={}, **body): return json.dumps({'apiVersion': 'v1', 'kind': kind, 'metadata': {'name': name, **meta}, **body})
def backups(*words): return run('etcdbrctl', *words, '--store-folder=store')
def back_up(): (done := backups('snapshot', '--once')).returncode and unfit(done.stderr)
member()
