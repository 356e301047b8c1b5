#!/bin/bash
# A member has 256 MiB. JSON clients on slow links read large lists, and then others send large puts. Each keeps reading or sending, so
# none may be closed. etcd needs more memory for this.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

start(0, mib=256); until('the member did not start', lambda: call(0, '/health'))
for i in range(10): until('the put failed', lambda: put(0, f'list{i}', 'v' * 600_000))
def slowly(path, body, fast_from, served):
    def pace():
        if time.time() < fast_from: time.sleep(0.125)
    try:
        link = socket.socket(); link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65536); link.settimeout(120); link.connect(('127.0.0.1', P))
        request = b'POST %s HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n%s' % (path, len(body), body)
        for at in range(0, len(request), 16000): link.sendall(request[at:at + 16000]); pace()
        answer = http.client.HTTPResponse(link); answer.begin()
        while answer.read(16000 if time.time() < fast_from else 1 << 20): pace()
        if answer.status == 200: served.append(1)
    except (OSError, http.client.HTTPException): pass
for path, body, count, seconds in ((b'/v3/kv/range', {'key': b64('list'), 'range_end': b64('lisu')}, 40, 6),
        (b'/v3/kv/put', {'key': b64('k'), 'value': b64('v' * 200_000)}, 300, 3)):
    served = []
    threads = [threading.Thread(target=slowly, args=(path, json.dumps(body).encode(), time.time() + seconds, served)) for i in range(count)]
    for each in threads: each.start()
    for each in threads: each.join()
    if len(served) < count: end(False, f'{len(served)} of {count} slow clients of {path.decode()} were served')
end(True, 'all slow clients were served')
P
