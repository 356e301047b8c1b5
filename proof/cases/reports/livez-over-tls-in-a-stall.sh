#!/bin/bash
# health.md says that /livez fails only once a disk has stalled for 30 s. The kubelet's HTTPS probe speaks HTTP/2 if the server offers it, so
# that must hold for HTTP/2 too. etcd does not answer at all in a stall. Needs cc, openssl and curl. Uses seven ports.
export BINNACLE_AUTOPILOT_ACTIONS=shed-clients=on
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for i in range(3): delay(i, 0)
subprocess.run('openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=m0 -keyout key -out cert'.split(), stderr=subprocess.DEVNULL)
tls = ['--cert-file=cert', '--key-file=key', f'--listen-client-urls=http://127.0.0.1:{P},https://127.0.0.1:{P+6}']
members = [start(*(tls if i == 0 else []), i=i, of=3, before=[INTEROP + '/slowsync', f'delay{i}']) for i in range(3)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not start')
def probe(version): return subprocess.run(['curl', '-sk', '--noproxy', '*', version, '-m5', '-o/dev/null', '-w%{http_code}',
    f'https://127.0.0.1:{P+6}/livez'], stdout=subprocess.PIPE, text=True).stdout
probe('--http2'); probe('--http2') == '200' or broken('no answer before the stall')
delay(0, 60); call('/v3/kv/put', {'key': b64('a')}, P + 2, 1); time.sleep(7)
one, two = probe('--http1.1'), probe('--http2'); delay(0, 0)
end(two == '200', f'after 7 s of the stall, /livez gives {one} over HTTP/1.1 and {two} over HTTP/2')
P
