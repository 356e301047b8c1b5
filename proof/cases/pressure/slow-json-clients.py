"""A member has 256 MiB. JSON clients on slow links read large lists, and then others send large puts.

Each keeps reading or sending, so none may be closed, even if the member is paused meanwhile. etcd needs more memory for
this.
"""

# @Covers(seconds = 46, paths = {"rpc/flow", "jsonapi/src/main"})

import http.client
import json
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from harness import Json, b64, end, expect, memory, sole

STEP_BYTES = 16_000


def is_served(request: bytes, slow_until: float, steps: threading.Semaphore) -> bool:
    def pace() -> None:
        steps.release()
        if time.monotonic() < slow_until:
            time.sleep(0.125)

    link = socket.socket()
    link.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65536)
    link.settimeout(120)
    try:
        link.connect((member.host, member.port))
        for at in range(0, len(request), STEP_BYTES):
            link.sendall(request[at : at + STEP_BYTES])
            pace()
        answer = http.client.HTTPResponse(link)
        answer.begin()
        while answer.read(STEP_BYTES if time.monotonic() < slow_until else 1 << 20):
            pace()
    except OSError, http.client.HTTPException:
        return False
    return answer.status == 200


def all_are_served(path: str, body: Json, clients: int, slow_seconds: float) -> None:
    text = json.dumps(body)
    request = f"POST {path} HTTP/1.1\r\nHost: a\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode()
    slow_until = time.monotonic() + slow_seconds
    steps = threading.Semaphore(0)
    with ThreadPoolExecutor(clients) as pool:
        answers = pool.map(lambda _: is_served(request, slow_until, steps), range(clients))
        for _ in range(3 * clients):  # a small request takes one step, so responses are under way by then
            expect(steps.acquire(timeout=120), f"the clients of {path} made no progress")
        member.pause()
        time.sleep(2.5)  # a client that takes nothing for 2 s has stalled
        member.resume()
        served = sum(answers)
    expect(served == clients, f"{served} of {clients} slow clients of {path} were served")


member = sole(env=memory(256))
for n in range(10):
    member.write(f"list{n}", "v" * 600_000, seconds=240)
all_are_served("/v3/kv/range", {"key": b64("list"), "range_end": b64("lisu")}, clients=40, slow_seconds=8)
all_are_served("/v3/kv/put", {"key": b64("k"), "value": b64("v" * 200_000)}, clients=300, slow_seconds=5)
end(True, "all slow clients were served")
