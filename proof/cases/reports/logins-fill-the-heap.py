"""A client logs in again for every request, and tokens last long (after etcd#22337).

A member with 128 MiB keeps them within their share: it drops the longest unused, whose client is told to log in again,
and keeps the one in use. No counterpart in etcd, which knows no limit.
"""

from harness import b64, end, expect, sole
from harness.servers import Answer, exchange

LONG_NAME = "a" * 30_000  # this shortens the run, since each token keeps a copy


def login(user: str) -> str:
    return str(expect(member.call("auth/authenticate", name=user, password="pw"), "a login failed")["token"])


def read(token: str) -> Answer:
    return exchange(member.connect(), "/v3/kv/range", {"key": b64("k")}, {"Authorization": token})


member = sole("--bcrypt-cost=4", "--auth-token-ttl=86400", env={"BINNACLE_JAVA_OPTS": "-XX:MaxRAM=128m"})
member.insist("auth/user/add", name=LONG_NAME, password="pw")
member.enable_authentication("pw")
busy, idle = login("root"), login("root")
for n in range(300):
    login(LONG_NAME)
    expect(n % 5 or read(busy).ok, f"the token in use was dropped after {n} logins")
used, most = (member.metric(f'binnacle_limit_{which}{{limit="token_bytes"}}') for which in ("used", "max"))
expect(0 < used <= most, f"the tokens take {used:.0f} of {most:.0f} bytes")
told = read(idle).text
end('"etcdserver: invalid auth token"' in told, f"the tokens keep to their share, and the longest unused gets {told}")
