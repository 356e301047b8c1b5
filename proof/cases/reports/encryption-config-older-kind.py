"""`binnacle get` must take the encryption files that the API server takes. No counterpart in etcd.

Many clusters that were set up by hand have `apiVersion: v1` and `kind: EncryptionConfig` (k8s.io/apiserver,
pkg/apis/apiserver/v1).
"""

import json
import os
from pathlib import Path

from harness import b64, end, run, sole

KEY = "/registry/configmaps/shop/c"
secret, iv = os.urandom(32), os.urandom(16)
plain = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": {"colour": "teal"}})
run("openssl", "enc", "-aes-256-cbc", "-K", secret.hex(), "-iv", iv.hex(), "-out", "sealed", stdin=plain).require()
member = sole()
member.write(KEY, b"k8s:enc:aescbc:v1:first:" + iv + Path("sealed").read_bytes())
rule = {"resources": ["configmaps"], "providers": [{"aescbc": {"keys": [{"name": "first", "secret": b64(secret)}]}}]}
for version, kind in ("apiserver.config.k8s.io/v1", "EncryptionConfiguration"), ("v1", "EncryptionConfig"):
    Path(f"{kind}.json").write_text(json.dumps({"apiVersion": version, "kind": kind, "resources": [rule]}))
    member.binnacle("get", KEY, "--dial-timeout=30s", f"--encryption-config={kind}.json").expect(0, "teal")
end(True, "both kinds open the value")
