"""A namespace is deleted, and the PersistentVolume of its claim goes with it, as under the default reclaim policy.

Kubernetes marks the claim Lost once it is put back. So put-back must name the volume, and must not end as a success.
etcd has no counterpart.
"""

# @Covers(seconds = 21, paths = {"cli/recover"})

import json

from harness import end, sole
from harness.backups import back_up, etcdbrctl
from harness.console import put_object

CLAIM = "/registry/persistentvolumeclaims/shop/data"
VOLUME = "/registry/persistentvolumes/pv-4711"
member = sole()
put_object(member, "Namespace", "shop")
put_object(member, "PersistentVolumeClaim", "data", spec={"volumeName": "pv-4711"})
spec = {"persistentVolumeReclaimPolicy": "Delete", "claimRef": {"namespace": "shop", "name": "data"}}
member.write(VOLUME, json.dumps({"apiVersion": "v1", "kind": "PersistentVolume", "spec": spec}))
put_object(member, "Namespace", "shop", metadata={"name": "shop", "deletionTimestamp": "2027-01-01T00:00:00Z"})
for key in CLAIM, VOLUME, "/registry/namespaces/shop":
    member.delete(key)
back_up(member)

etcdbrctl("put-back", member.endpoints, "--namespace=shop", "--before-deletion", "--yes").expect(
    1, "pv-4711 of shop/data"
)
end(member.get(CLAIM) != "", "the command named the lost volume; the claim must be back all the same")
