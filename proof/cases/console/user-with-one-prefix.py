"""A user who may read one prefix, as Patroni, APISIX and Vault have, sees it with `binnacle get` and the console."""

from harness import b64, end, expect, require, sole, until
from harness.console import Console

KEY, USER = "/service/pg/config", "--user=pg:p"
member = sole()
member.write(KEY, '{"ttl":30}')
member.insist("auth/user/add", name="pg", password="p")
member.insist("auth/role/add", name="pg")
member.insist("auth/user/grant", user="pg", role="pg")
prefix = {"permType": "READWRITE", "key": b64("/service/"), "range_end": b64("/service0")}
member.insist("auth/role/grant", name="pg", perm=prefix)
member.enable_authentication("r")
require(until(lambda: "ttl" in member.etcdctl("get", KEY, USER).out, 60), "etcdctl cannot read the key")

got = member.binnacle("get", KEY, USER)
expect("ttl" in got.out, got)
tree = Console(member.endpoints, USER).ask("tree", prefix="/service/")
end(tree.get("children"), f"get shows the key, and the tree: {tree.get('error', 'shown')}")
