"""Requests to a running server, through etcd's JSON API and its pages."""

import base64
import http.client
import json
from collections.abc import Iterable, Mapping
from contextlib import closing
from typing import Any, NamedTuple

from harness.case import during, until
from harness.processes import Process, Result, Word, tool

Json = dict[str, Any]


def b64(data: str | bytes) -> str:
    return base64.b64encode(data.encode() if isinstance(data, str) else data).decode()


def puts(keys: Iterable[str], value: str | bytes = "") -> list[Json]:
    """The operations of a transaction that puts these keys."""
    return [{"request_put": {"key": b64(key), "value": b64(value)}} for key in keys]


class Answer(NamedTuple):
    """An answer over HTTP. If none came, the status is 0 and the text says why."""

    status: int
    text: str

    @property
    def ok(self) -> bool:
        return self.status == 200


def exchange(
    connection: http.client.HTTPConnection, path: str, body: object = None, headers: Mapping[str, str] | None = None
) -> Answer:
    """Posts the body as JSON, or gets the path if there is no body."""
    try:
        method, text = ("GET", None) if body is None else ("POST", json.dumps(body))
        connection.request(method, path, text, headers or {})
        response = connection.getresponse()
        return Answer(response.status, response.read().decode())
    except (OSError, http.client.HTTPException) as failure:
        return Answer(0, repr(failure))


class Server(Process):
    """A process that serves etcd's API. It has `timeout` seconds for each answer, unless a request names its own."""

    def __init__(self, name: str, host: str, port: int, timeout: float) -> None:
        super().__init__(name)
        self.host, self.port, self.timeout = host, port, timeout

    @property
    def url(self) -> str:
        return f"http://{self.host}:{self.port}"

    @property
    def endpoints(self) -> str:
        return f"--endpoints={self.url}"

    def etcdctl(self, *words: Word) -> Result:
        return tool("etcdctl", self.endpoints, *words)

    def binnacle(self, *words: Word) -> Result:
        return tool("binnacle", *words, self.endpoints)

    def save(self, file: Word) -> None:
        self.etcdctl("snapshot", "save", file).require()

    def connect(self, timeout: float | None = None) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(self.host, self.port, timeout=timeout or self.timeout)

    def request(self, path: str, body: object = None, timeout: float | None = None) -> Answer:
        with closing(self.connect(timeout)) as connection:
            return exchange(connection, path, body)

    def page(self, path: str) -> str:
        return self.request(path, timeout=max(5, self.timeout)).text

    def metric(self, series: str) -> float:
        """The value of a series, or 0 if it is absent."""
        lines = self.page("/metrics").splitlines()
        return sum(float(line.split()[-1]) for line in lines if line.startswith(series + " "))

    def call(self, method: str, timeout: float | None = None, **body: object) -> Json:
        """The answer to a method such as "kv/range". It is empty if the call has failed."""
        answer = self.request(f"/v3/{method}", body, timeout)
        return json.loads(answer.text) if answer.ok else {}

    def insist(self, method: str, seconds: float = 0, **body: object) -> Json:
        """Makes a call of the preparation, and repeats it for so long while it fails. A single try gets 30 s."""
        timeout = self.timeout if seconds else max(30, self.timeout)
        return self.require(until(lambda: self.call(method, timeout, **body), seconds), f"refuses {method}")

    def put(self, key: str = "k", value: str | bytes = "v", timeout: float | None = None) -> Json:
        return self.call("kv/put", timeout, key=b64(key), value=b64(value))

    def write(self, key: str = "k", value: str | bytes = "v", seconds: float = 0, lease: str = "0") -> int:
        """Makes a put of the preparation, and returns its revision."""
        return int(self.insist("kv/put", seconds, key=b64(key), value=b64(value), lease=lease)["header"]["revision"])

    def keep_writing(self, seconds: float, pause: float = 0.02) -> None:
        for _ in during(seconds, pause):
            self.put()

    def delete(self, key: str, range_end: str = "", seconds: float = 0) -> None:
        self.insist("kv/deleterange", seconds, key=b64(key), range_end=b64(range_end))

    def compact(self) -> None:
        """Writes once more, and compacts all history before that."""
        self.call("kv/compaction", revision=self.write("other"), physical=True)

    def has(self, key: str, serializable: bool = False) -> bool:
        return "kvs" in self.call("kv/range", key=b64(key), serializable=serializable)

    def get(self, key: str, serializable: bool = False) -> str:
        """The value, which is empty if the key is absent. The server must answer."""
        pairs = self.insist("kv/range", key=b64(key), serializable=serializable).get("kvs", [])
        return "".join(base64.b64decode(pair["value"]).decode() for pair in pairs)

    def status(self) -> Json:
        return self.call("maintenance/status")

    def leads(self) -> bool:
        status = self.call("maintenance/status", timeout=2)
        return "leader" in status and status["leader"] == status["header"]["member_id"]

    def members(self) -> list[Json]:
        return list(self.call("cluster/member/list").get("members", []))

    def enable_authentication(self, password: str) -> None:
        self.insist("auth/user/add", name="root", password=password)
        self.insist("auth/user/grant", user="root", role="root")
        self.insist("auth/enable")
