"""A CA that is appended to --trusted-ca-file counts without a restart, so that a CA can be rotated in place.

etcd 3.7.3 fails, and has it in its backlog: etcd-io/etcd#11555, and pull 21074, which was closed unmerged.
"""

# @Covers(seconds = 8, paths = {"lib/tls/src/main"})

from pathlib import Path

from harness import PORT, end, expect, sole, until
from harness.certificates import admitted, authority, issue

authority()
authority("next")
issue("own")
issue("newcomer", by="next")
Path("bundle").write_text(Path("ca.crt").read_text())
urls = [f"--{kind}-client-urls=https://127.0.0.1:{PORT}" for kind in ("listen", "advertise")]
member = sole(*urls, "--cert-file=own.crt", "--key-file=own.key", "--trusted-ca-file=bundle")
expect(admitted("own", PORT) and not admitted("newcomer", PORT), "the first bundle is not obeyed")
with Path("bundle").open("a") as bundle:
    bundle.write(Path("next.crt").read_text())
member.expect(until(lambda: admitted("newcomer", PORT), 15, pause=1), "still refuses the new CA's client after 15 s")
expect(admitted("own", PORT), "the first CA counts no more")
end(True, "both authorities count")
