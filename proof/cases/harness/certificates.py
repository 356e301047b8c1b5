"""Certificates made by openssl. One that is called NAME lies in NAME.crt and NAME.key."""

import http.client
import ssl
from contextlib import closing
from pathlib import Path

from harness.processes import run
from harness.servers import exchange

NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"


def _openssl(line: str) -> None:
    run("openssl", *line.split()).require()


def authority(name: str = "ca", names: str = "IP:127.0.0.1") -> None:
    """Makes a certificate that signs itself."""
    files = f"-keyout {name}.key -out {name}.crt"
    _openssl(f"req -x509 {NEW_KEY} -days 2 -subj /CN={name} -addext subjectAltName={names} {files}")


def issue(name: str, names: str = "IP:127.0.0.1", by: str = "ca") -> None:
    Path("extensions").write_text(f"subjectAltName={names}\n")
    _openssl(f"req -new {NEW_KEY} -subj /CN={name} -keyout {name}.key -out csr")
    _openssl(f"x509 -req -in csr -CA {by}.crt -CAkey {by}.key -CAcreateserial -extfile extensions -out {name}.crt")


def admitted(name: str, port: int) -> bool:
    """Whether the server at this port, whose authority is "ca", answers a client with this certificate."""
    tls = ssl.create_default_context(cafile="ca.crt")
    tls.load_cert_chain(f"{name}.crt", f"{name}.key")
    tls.check_hostname = False
    tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
    with closing(http.client.HTTPSConnection("127.0.0.1", port, timeout=30, context=tls)) as connection:
        return exchange(connection, "/version").ok
