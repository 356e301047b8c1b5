"""The console and its API, and Kubernetes' objects for it to show."""

import http.client
import json
import urllib.parse
from contextlib import closing

from harness.case import BIN, PORT, SCRATCH, require, until
from harness.processes import Process
from harness.servers import Json, Server, exchange, puts


class Console(Process):
    """A running console with a session, on the last of the case's ports."""

    def __init__(self, *flags: str) -> None:
        super().__init__("console")
        self._address = f"127.0.0.1:{PORT + 9}"
        self._headers = {"Content-Type": "application/json"}
        temp = f"--snapstore-temp-directory={SCRATCH}"
        self.launch([BIN / "binnacle", "console", f"--listen={self._address}", temp, *flags])
        until(lambda: self.exited() or self.logged("#token="), 60)
        self.expect(self.logged("#token="), "does not start")
        self._token = self.log().split("#token=")[1].split()[0]
        self._headers["Authorization"] = "Bearer " + self.ask("session", {"token": self._token})["session"]

    def link(self, page: str) -> str:
        return f"http://{self._address}{page}#token={self._token}"

    def ask(self, route: str, body: Json | None = None, **query: object) -> Json:
        """The answer or the refusal of a route, once the console has prepared it."""

        def prepared() -> Json | None:
            with closing(http.client.HTTPConnection(self._address, timeout=60)) as connection:
                answer = exchange(connection, f"/api/{route}?{urllib.parse.urlencode(query)}", body, self._headers)
            self.expect(answer.status, f"does not answer {route} ({answer.text})")
            fields: Json = json.loads(answer.text)
            return None if "preparing" in fields else fields

        return require(until(prepared, 60), f"the console is still preparing {route}")

    def deletions(self) -> list[Json]:
        """The bursts that Undo offers."""
        return [burst for burst in self.ask("timeline")["bursts"] if burst["kind"] == "deleted"]


def put_jobs(server: Server) -> None:
    """Puts 100,000 keys under /jobs/, in batches."""
    for first in range(0, 100_000, 125):
        server.insist("kv/txn", success=puts((f"/jobs/{n:06}" for n in range(first, first + 125)), "x"))


def put_object(server: Server, kind: str, name: str, **body: object) -> None:
    """Stores the namespace "shop", or an object in it, as the API server does."""
    metadata = {"name": name} if kind == "Namespace" else {"name": name, "namespace": "shop"}
    key = "/".join(["/registry", f"{kind.lower()}s", *reversed(metadata.values())])
    server.write(key, json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata, **body}))
