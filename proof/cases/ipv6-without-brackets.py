"""An IPv6 address without brackets in the URLs that a member tells others is refused at the start.

See kubeadm#1212 and kubermatic#13124.
"""

from harness import Member, end, expect

for_clients, for_peers = Member(1), Member(2)
for_peers.peer_url = f"http://fd00:20::2:{for_peers.peer_port}"
for_clients.start(f"--advertise-client-urls=http://fd00:20::2:{for_clients.port}")
expect(not for_clients.comes_up(), "the member starts and tells its clients http://fd00:20::2:PORT")
expect(not for_peers.start().comes_up(), "the member starts and tells its peers http://fd00:20::2:PORT")
end(True, "http://fd00:20::2:PORT is refused")
