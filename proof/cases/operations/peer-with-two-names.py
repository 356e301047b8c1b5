"""A peer with a wildcard certificate is admitted if any of the names of its address matches.

A pod behind two headless services has two PTR records (openshift/hypershift#8479). Hosts files often put the short name
first (etcd-io/etcd#12562 uses one for this check).
"""

# @Covers(seconds = 15, paths = {"lib/tls/src/main"})

import time

from harness import Member, end, expect
from harness.certificates import admitted, authority, issue
from harness.network import HOSTS, LOOPBACK, PTR, A, NameServer, own_network

own_network()
HOSTS.write_text("")
PEER, CLIENT = b"\2n1\5peers\4test\0", b"\2n1\7clients\4test\0"
records = {A: [LOOPBACK]}
NameServer(lambda kind, _: records.get(kind, []), ttl=0)
authority()
issue("peer", "DNS:*.peers.test")
member = Member(1, "--peer-cert-file=peer.crt", "--peer-key-file=peer.key", "--peer-trusted-ca-file=ca.crt")
member.peer_url = f"https://127.0.0.1:{member.peer_port}"
member.start(f"--listen-peer-urls={member.peer_url}").up()

records[PTR] = [PEER, CLIENT]
member.expect(admitted("peer", member.peer_port), "refuses even with the matching name first")
records[PTR] = [CLIENT]
expect(not admitted("peer", member.peer_port), "a peer is admitted without a matching name")
records[PTR] = [CLIENT, PEER]
member.expect(admitted("peer", member.peer_port), "refuses where the second PTR record matches")
records[PTR] = []
HOSTS.write_text("127.0.0.1 n1 n1.peers.test\n")
time.sleep(6)  # longer than the hosts file is cached
member.expect(admitted("peer", member.peer_port), "refuses where the second name in the hosts file matches")
end(True, "any name of the address counts")
