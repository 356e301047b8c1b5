"""What the cases of export and import share. Importing it starts the member."""
import re
from case import *
def run(program, *words, **how):
    how = {'stdout': subprocess.PIPE, 'input': '', **how}
    return subprocess.run([f'{BIN}/{program}', *words, '--endpoints=' + URL], stderr=subprocess.PIPE, text=True, timeout=100, **how)
def unfit(text): print('could not be set up: ' + text); sys.exit(2)
def get(key): return ''.join(base64.b64decode(one['value']).decode() for one in ask(URL + '/v3/kv/range', {'key': b64(key)}).get('kvs', []))
def lose_all():
    ask(URL + '/v3/kv/deleterange', {'key': b64('/'), 'range_end': b64('0')}); ask(URL + '/v3/kv/compaction', {'revision': put('other', 'x')})
def thing(kind, name, meta={}, **body): return json.dumps({'apiVersion': 'v1', 'kind': kind, 'metadata': {'name': name, **meta}, **body})
member()
