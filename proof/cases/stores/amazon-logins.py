"""S3 is reached as the pod before the node, through single sign-on, past a passing error of STS and with a wrong clock.

Neither login asks the metadata service, not even for the region that defaults_mode = auto wants to know.
"""

# @Covers(seconds = 19, paths = {"cloud/s3"})

import calendar
import hashlib
import json
import time
from pathlib import Path

from harness import SCRATCH, end, expect
from harness.clouds import S3, Cloud, Reply, Request, error, metadata, stamp, sts

sts_errors = [Reply(400, "<ErrorResponse><Error><Code>IDPCommunicationError</Code></Error></ErrorResponse>")]


def failing_sts(request: Request) -> Reply | None:
    return sts_errors.pop() if sts_errors and sts(request) else None


def strict_clock(request: Request) -> Reply | None:
    if "x-amz-date" not in request.headers:
        return None
    signed = calendar.timegm(time.strptime(request.headers["x-amz-date"], "%Y%m%dT%H%M%SZ"))
    return error(403, "RequestTimeTooSkewed") if time.time() + cloud.clock_lead - signed > 900 else None


def portal(request: Request) -> Reply | None:
    if request.headers.get("x-amz-sso_bearer_token") != "cached":
        return None
    keys = {"accessKeyId": "person", "secretAccessKey": "s", "sessionToken": "t"}
    return Reply(body=json.dumps({"roleCredentials": keys | {"expiration": int(time.time() + 3600) * 1000}}))


cloud = Cloud(failing_sts, sts, metadata, portal, strict_clock, S3())
cloud.clock_lead = 1200


def expect_signer(signer: str, *flags: str, **variables: str) -> None:
    cloud.requests.clear()
    said = cloud.etcdbrctl("list", "--store=s3://b/p", *flags, **variables).err
    listers = {request.signer for request in cloud.requests if "list-type" in request.query}
    expect(listers == {signer}, f"listed as {listers}, not as {signer}: {said}")
    expect(not any(map(metadata, cloud.requests)), f"the login as {signer} asked the metadata service")


Path("token").write_text("identity")
expect_signer("pod", "--store-login=machine", AWS_ROLE_ARN="arn:aws:iam::1:role/a", AWS_WEB_IDENTITY_TOKEN_FILE="token")

cache = SCRATCH / ".aws/sso/cache"
cache.mkdir(parents=True)
session = {"accessToken": "cached", "expiresAt": stamp(9999)}
(cache / f"{hashlib.sha1(b'work').hexdigest()}.json").write_text(json.dumps(session))
Path(".aws/config").write_text(
    "[default]\ndefaults_mode = auto\nsso_session = work\nsso_account_id = 1\nsso_role_name = a\n"
    f"[sso-session work]\nsso_region = r\nsso_start_url = {cloud.url}\n"
)
expect_signer("person")
end(not sts_errors, "each login signs as it should")
