"""Imitations of object stores and their logins, all on one port of loopback, and etcdbrctl pointed at them."""

import hashlib
import json
import os
import re
import ssl
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote, urlsplit

from harness.case import SCRATCH, beside
from harness.processes import Result, tool


@dataclass(frozen=True)
class Request:
    method: str
    path: str
    query: dict[str, str]
    headers: dict[str, str]  # by their names in lower case
    body: bytes

    @property
    def signer(self) -> str:
        """The access key or the token."""
        found = re.search(r"(?:Credential=|Bearer )(\w+)", self.headers.get("authorization", ""))
        return found[1] if found else ""


@dataclass(frozen=True)
class Reply:
    status: int = 200
    body: str | bytes = ""
    headers: dict[str, str] = field(default_factory=dict)


type Service = Callable[[Request], Reply | None]


class Cloud:
    """A server whose first service with a reply answers. With a certificate's name it speaks TLS."""

    def __init__(self, *services: Service, certificate: str = "") -> None:
        self.services = list(services)
        self.requests: list[Request] = []
        self.clock_lead = 0
        cloud = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def answer(self) -> None:
                url = urlsplit(self.path)
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                headers = {name.lower(): value for name, value in self.headers.items()}
                request = Request(self.command, unquote(url.path), dict(parse_qsl(url.query, True)), headers, body)
                cloud.requests.append(request)
                reply = next(filter(None, (service(request) for service in cloud.services)), Reply(404))
                content = reply.body.encode() if isinstance(reply.body, str) else reply.body
                self.send_response_only(reply.status)
                date = formatdate(time.time() + cloud.clock_lead, usegmt=True)
                for name, value in (reply.headers | {"Date": date, "Content-Length": str(len(content))}).items():
                    self.send_header(name, value)
                self.end_headers()
                if self.command != "HEAD":
                    self.wfile.write(content)

            do_GET = do_PUT = do_POST = do_HEAD = do_DELETE = do_CONNECT = answer

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(f"{certificate}.crt", f"{certificate}.key")
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        self.host = f"127.0.0.1:{server.server_port}"
        self.url = f"{'https' if certificate else 'http'}://{self.host}"
        beside(server.serve_forever)

    def etcdbrctl(self, *words: str, **variables: str) -> Result:
        """Runs with every endpoint and metadata address set to this server, which is also the proxy for other hosts."""
        for name in [name for name in os.environ if re.match("AWS_|AZURE_|GOOGLE_|CLOUDSDK_|OS_|IDENTITY_|MSI_", name)]:
            del os.environ[name]
        here = ["AWS_ENDPOINT_URL", "AWS_EC2_METADATA_SERVICE_ENDPOINT", "AZURE_POD_IDENTITY_AUTHORITY_HOST"]
        usual = dict.fromkeys([*here, "OS_AUTH_URL", "HTTP_PROXY", "HTTPS_PROXY"], self.url)
        usual |= {"GCE_METADATA_HOST": self.host, "NO_PROXY": "127.0.0.1", "AWS_REGION": "r", "HOME": str(SCRATCH)}
        # A call takes seconds, most of them to load the store's client. These options halve that.
        brief = "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
        usual["BINNACLE_JAVA_OPTS"] = f"{brief} {os.environ.get('BINNACLE_JAVA_OPTS', '')}"
        return tool("etcdbrctl", *words, env=usual | variables, seconds=240)


def error(status: int, code: str) -> Reply:
    return Reply(status, f"<Error><Code>{code}</Code></Error>")


def stamp(seconds_ahead: float = 0) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + seconds_ahead))


def _content(request: Request, content: bytes) -> Reply:
    start = int(request.headers.get("range", "bytes=0-")[6:-1])
    tag = {"ETag": hashlib.md5(content).hexdigest()}
    return Reply(206 if "range" in request.headers else 200, content[start:], tag)


KEYS = {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": "secret"}


class S3:
    """The bucket "b", without versions, for objects of one part."""

    def __init__(self) -> None:
        self.objects: dict[str, tuple[bytes, str]] = {}

    def __call__(self, request: Request) -> Reply | None:
        if request.path.split("/")[1:2] != ["b"]:
            return None
        key = request.path[3:]
        if not key:
            return Reply(body="<VersioningConfiguration/>" if "versioning" in request.query else self._list(request))
        if request.method == "PUT":
            stored = (request.body, stamp())
            return Reply() if self.objects.setdefault(key, stored) is stored else error(412, "PreconditionFailed")
        if request.method == "DELETE":
            self.objects.pop(key, None)
            return Reply(204)
        return _content(request, self.objects[key][0]) if key in self.objects else error(404, "NoSuchKey")

    def _list(self, request: Request) -> str:
        rows = [
            f"<Contents><Key>{key}</Key><Size>{len(content)}</Size><LastModified>{created}</LastModified></Contents>"
            for key, (content, created) in sorted(self.objects.copy().items())
            if key.startswith(request.query.get("prefix", "")) and key > request.query.get("start-after", "")
        ]
        return f"<ListBucketResult><IsTruncated>false</IsTruncated>{''.join(rows)}</ListBucketResult>"


def sts(request: Request) -> Reply | None:
    """Gives the key "pod" for any web identity."""
    if not request.body.startswith(b"Action=AssumeRoleWithWebIdentity"):
        return None
    values = {"AccessKeyId": "pod", "SecretAccessKey": "s", "SessionToken": "t", "Expiration": stamp(3600)}
    text = "".join(f"<{name}>{value}</{name}>" for name, value in values.items())
    for name in "Credentials", "AssumeRoleWithWebIdentityResult", "AssumeRoleWithWebIdentityResponse":
        text = f"<{name}>{text}</{name}>"
    return Reply(body=text)


def token(name: str) -> Reply:
    """An OAuth token, in the words of both Google and Azure."""
    grant = {"access_token": name, "token_type": "Bearer", "issued_token_type": "access", "expires_in": 3600}
    return Reply(body=json.dumps(grant | {"expires_on": str(int(time.time()) + 3600)}))


def metadata(request: Request) -> Reply | None:
    """The metadata services of the three clouds, which all know the identity "node"."""
    if request.path.startswith(("/computeMetadata/", "/metadata/")):
        return token("node")
    if not request.path.startswith("/latest/"):
        return None
    keys = {"AccessKeyId": "node", "SecretAccessKey": "s", "Token": "t", "Expiration": stamp(9999)}
    return Reply(body=json.dumps(keys) if request.path.endswith("/role") else "role")


class CephSwift:
    """Keystone and the container "c", which lists a segmented object with the size of its manifest, as Ceph does."""

    def __init__(self) -> None:
        self.objects: dict[str, tuple[bytes, dict[str, object]]] = {}

    def __call__(self, request: Request) -> Reply:
        if request.method == "POST":
            endpoint = {"interface": "public", "url": f"http://{request.headers['host']}"}
            session = {"token": {"catalog": [{"type": "object-store", "endpoints": [endpoint]}]}}
            return Reply(201, json.dumps(session), {"X-Subject-Token": "t"})
        key = request.path[3:]
        if not key:
            return Reply(body=json.dumps(self._list(request.query)))
        if request.method == "PUT":
            content = request.body
            if "multipart-manifest" in request.query:
                content = b"".join(self.objects[segment["path"][3:]][0] for segment in json.loads(content))
            self.objects[key] = content, {"name": key, "bytes": len(request.body), "last_modified": stamp()}
            return Reply(201)
        if request.method == "DELETE":
            return Reply(204 if self.objects.pop(key, None) else 404)
        return _content(request, self.objects[key][0]) if key in self.objects else Reply(404)

    def _list(self, query: dict[str, str]) -> list[dict[str, object]]:
        prefix = query["prefix"]
        rows: dict[str, dict[str, object]] = {}
        for key, (_, row) in self.objects.copy().items():
            if key.startswith(prefix):
                folder, slash, _ = key[len(prefix) :].partition("/")
                name = prefix + folder + slash if "delimiter" in query else key
                rows[name] = row if name == key else {"subdir": name}
        return [rows[name] for name in sorted(rows) if name > query.get("marker", "")]
