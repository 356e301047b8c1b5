"""A JSON put of 12 MB is refused as too large. Its client can send all of it, read why, and use the connection again.

That holds for a slow client too, and for one that has asked to close the connection afterwards.
"""

# @Covers(seconds = 11, paths = {"rpc/netty"})

import time
from collections.abc import Iterator

from harness import end, sole
from harness.servers import exchange

member = sole()
PIECES = [b'{"key":"YQ==","value":"' + b"v" * 11_000_000, b"v" * 500_000, b"v" * 500_000, b'"}']


def slowly() -> Iterator[bytes]:
    for piece in PIECES:
        yield piece
        time.sleep(0.5)


def statuses(wish: str) -> list[object]:
    connection = member.connect()
    headers = {"Content-Length": str(sum(map(len, PIECES))), "Connection": wish}
    try:
        connection.request("POST", "/v3/kv/put", slowly(), headers)
        refusal = connection.getresponse()
        refusal.read()
    except OSError as failure:
        return [repr(failure)]
    return [refusal.status, refusal.will_close, exchange(connection, "/v3/kv/put", {"key": "YQ=="}).status]


seen = {wish: statuses(wish) for wish in ("keep-alive", "close")}
end(seen == {"keep-alive": [429, False, 200], "close": [429, True, 200]}, f"status, closes, next status: {seen}")
