"""Each response of a stream of the JSON API is one HTTP/1.1 chunk, or one WebSocket frame, up to 10 MB and more.

OpenStack's etcd3gw parses each chunk as JSON, and Vitastor each frame. Real etcd gets the same requests, and the
borders are compared. A chunk that has only a response's closing newline does not count, since clients skip it. The
member has 512 MiB, so that it reads the largest response from the store while it sends it.
"""

# @Covers(seconds = 20, paths = {"jsonapi/src/main"})

import http.client
import json
import socket
from collections.abc import Iterator
from itertools import islice

from harness import Json, Member, b64, end, memory, puts, real, require

UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: "
FINAL_TEXT = 0x81


def chunks(member: Member, path: str, request: Json) -> Iterator[bytes]:
    body = json.dumps(request)
    with socket.create_connection((member.host, member.port), 60) as link, link.makefile("rb") as source:
        link.sendall(f"POST /v3/{path} HTTP/1.1\r\nHost: a\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        source.readline()
        http.client.parse_headers(source)
        while length := int(source.readline(), 16):
            if text := source.read(length).removesuffix(b"\n"):
                yield text
            source.readline()


def frames(member: Member, path: str, request: Json) -> Iterator[bytes]:
    with socket.create_connection((member.host, member.port), 60) as link, link.makefile("rb") as source:
        link.sendall(f"GET /v3/{path} HTTP/1.1\r\nHost: a\r\n{UPGRADE}{b64(bytes(16))}\r\n\r\n".encode())
        source.readline()
        http.client.parse_headers(source)
        body = json.dumps(request).encode().ljust(126)
        link.sendall(bytes([FINAL_TEXT, 0xFE]) + len(body).to_bytes(2) + bytes(4) + body)
        while head := source.read(2):
            text = source.read(head[1] if head[1] < 126 else int.from_bytes(source.read(2 if head[1] == 126 else 8)))
            yield text if head[0] == FINAL_TEXT else b"a fragment"


def shape(piece: bytes) -> str:
    """What a client that parses this piece alone finds in it, apart from what differs between two clusters."""
    try:
        [(kind, response)] = json.loads(piece).items()
    except ValueError:
        return "no JSON"
    for name in "header", "TTL", "remaining_bytes", "version":
        response.pop(name, None)
    return f"{kind} of {len(json.dumps(response))}"


def watch(prefix: str, **options: object) -> Json:
    return {"create_request": {"key": b64(f"{prefix}/"), "range_end": b64(f"{prefix}0"), **options}}


def borders(member: Member) -> dict[str, list[str]]:
    for n in range(200):
        member.write(f"history/{n}", bytes(300))
    for n in range(10):
        member.write(f"deleted/{n}", bytes(1_000_000))
    deletion = member.write("value/a", bytes(1_000_000)) + 1
    member.delete("deleted/", "deleted0")
    member.insist("kv/txn", success=puts((f"transaction/{n}" for n in range(100)), bytes(600)))
    member.insist("lease/grant", ID=7, TTL=600)
    member.insist("election/campaign", name=b64("election"), lease=7, value=b64(bytes(100_000)))

    watches = {prefix: watch(prefix, start_revision=1) for prefix in ("history", "value", "transaction")}
    watches["deleted"] = watch("deleted", start_revision=deletion, prev_kv=True)
    streams = {
        "observe": islice(chunks(member, "election/observe", {"name": b64("election")}), 1),
        "snapshot": islice(chunks(member, "maintenance/snapshot", {}), 100),
        "error": chunks(member, "watch", watch("x" * 1_200_000)),
    }
    for read in chunks, frames:
        streams[f"keep-alive in {read.__name__}"] = islice(read(member, "lease/keepalive", {"ID": 7}), 1)
        for name, request in watches.items():
            streams[f"{name} in {read.__name__}"] = islice(read(member, "watch", request), 2)
    return {name: [shape(piece) for piece in pieces] for name, pieces in streams.items()}


ours, theirs = Member(1, env=memory(512), timeout=60).start(), Member(2, program=real(37), timeout=60).start()
expected, found = borders(theirs.up()), borders(ours.up())
require(all(shapes and "no JSON" not in shapes for shapes in expected.values()), f"etcd gave {expected}")
wrong = {name: f"{found[name][:3]} for {shapes[:3]}" for name, shapes in expected.items() if found[name] != shapes}
end(not wrong, wrong or f"{len(found)} streams have etcd's borders; the largest is {found['deleted in frames']}")
