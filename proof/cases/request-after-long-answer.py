"""With the usual packets of 1,500 bytes, an HTTP/1.1 connection takes the next request after an answer of 560 KB."""

from harness import end, run, sole
from harness.network import own_network

own_network(mtu=1500)
member = sole()
for n in range(400):
    member.write(f"k{n:04}", bytes(1000))
ask = ["-s", "-o/dev/null", "-m5", f"{member.url}/v3/kv/range", "-d"]
both = [*ask, '{"key":"AA==","range_end":"AA=="}', "--next", *ask, '{"key":"AA=="}']
unanswered = sum(not run("curl", *both).ok for _ in range(5))
end(unanswered == 0, f"in {unanswered} of 5 runs the second request on the connection got no answer")
