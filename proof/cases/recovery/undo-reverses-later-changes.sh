#!/bin/bash
# Eight ConfigMaps are deleted, and then a password is changed. Undo beside the deletion must offer those eight keys, and not
# the old password as well. Needs chromium.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
import html
def find(address, pattern):
    browser = shutil.which('chromium')
    if not browser: print('skipped: no chromium'); sys.exit(77)
    for _ in range(3):
        page = subprocess.run([browser, '--headless', '--disable-gpu', '--disable-background-networking', '--disable-component-update',
            '--no-first-run', *['--no-sandbox'] * (os.geteuid() == 0), '--user-data-dir=' + D + '/browser', '--virtual-time-budget=3000',
            '--dump-dom', api.url(address)], capture_output=True, text=True, timeout=50).stdout
        if found := re.search(pattern, page): return html.unescape(found[1])
    unfit(f'{address} does not show {pattern}')
put('/registry/namespaces/shop', thing('Namespace', 'shop'))
def password(text): put('/registry/secrets/shop/db', thing('Secret', 'db', {'namespace': 'shop'}, data={'password': b64(text)}))
password('old')
for n in range(8): put(f'/registry/configmaps/shop/c{n}', thing('ConfigMap', f'c{n}', {'namespace': 'shop'}))
for n in range(8): delete(f'/registry/configmaps/shop/c{n}')
password('new')
api = console('--endpoints=' + URL, '--allow-writes'); until(lambda: api('timeline')['bursts'])
offered = find(find('/history', r'keys in namespace shop deleted.*?href="(/undo\?[^"]+)"'), r'Put back (\d+) keys')
end(offered == '8', f'8 keys were deleted, and Undo offers to write {offered}')
P
