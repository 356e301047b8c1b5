"""Google and Azure are reached as the pod before the node, and Azure through the session of az login.

Only --store-login machine asks the metadata service. Azure's first answers with 410, as it does during an update.
"""

# @Covers(seconds = 51, paths = {"cloud/gcs", "cloud/azure"})

import json
import os
import time
from pathlib import Path

from harness import SCRATCH, end, expect
from harness.certificates import authority
from harness.clouds import Cloud, Reply, Request, metadata, token

gone = [Reply(410)]
machine = Cloud(lambda request: gone.pop() if gone and request.path.startswith("/metadata/") else None, metadata)


def store(request: Request) -> Reply:
    if request.method == "POST":
        return token("pod")
    if request.path.endswith("/o"):
        return Reply(body='{"kind": "storage#objects"}')
    if "comp" not in request.query:
        return Reply(404, headers={"x-ms-error-code": "BlobNotFound"})
    headers = {"x-ms-request-id": "1", "Content-Type": "application/xml"}
    return Reply(body="<EnumerationResults><Blobs/></EnumerationResults>", headers=headers)


authority()
secure = Cloud(store, certificate="ca")


def expect_signer(signer: str, scheme: str, *flags: str, **variables: str) -> None:
    machine.requests.clear()
    secure.requests.clear()
    where = f"--store={scheme}://b/p", f"--store-endpoint-override={secure.url}", "--store-cacert=ca.crt"
    if scheme == "az":
        where = where[0], f"{where[1]}/account", where[2]
    azure = {"AZURE_STORAGE_ACCOUNT": "account", "AZURE_AUTHORITY_HOST": secure.url}
    said = machine.etcdbrctl("list", *where, *flags, **azure, **variables).err
    listers = {request.signer for request in secure.requests if request.method == "GET"}
    expect(listers == {signer}, f"{scheme} is listed as {listers}, not as {signer}: {said}")
    expect(bool(machine.requests) == (signer == "node"), f"the metadata service and the login as {signer} to {scheme}")


FLAG = "--store-login=machine"
Path("token").write_text("identity")
account = {"type": "external_account", "audience": "pool", "subject_token_type": "jwt", "token_url": secure.url}
Path("google.json").write_text(json.dumps(account | {"credential_source": {"file": "token"}}))
expect_signer("pod", "gs", FLAG, GOOGLE_APPLICATION_CREDENTIALS="google.json")
expect_signer("node", "gs", FLAG)
expect_signer("pod", "az", FLAG, AZURE_FEDERATED_TOKEN_FILE="token", AZURE_CLIENT_ID="client", AZURE_TENANT_ID="tenant")
expect_signer("node", "az", FLAG)

session = json.dumps({"accessToken": "person", "expires_on": int(time.time()) + 3600, "tokenType": "Bearer"})
Path("az").write_text(f"#!/bin/sh\necho '{session}'\n")
Path("az").chmod(0o755)
expect_signer("person", "az", PATH=f"{SCRATCH}:{os.environ['PATH']}")
end(not gone, "each login signs as it should")
