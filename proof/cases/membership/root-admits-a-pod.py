"""Authentication is enabled with etcdctl, and the peers have no TLS.

Status must warn, and the commands that a new pod names must admit it.
"""

import json
import re
import shlex

from harness import end, until
from harness.pods import Release, own_node

AS_ROOT = ("--command-timeout=20s", "--user=root:secret")

own_node()
prod = Release("prod", 1, replicas=1)
(first,), new = prod.install(), prod.pods[1]
first.enable_authentication("secret")
prod.replicas = 2
new.start()
named = new.expect(until(lambda: re.findall("'etcdctl ([^']+)'", new.readiness().text), 60), "names no command")
said = [first.etcdctl(*shlex.split(command), *AS_ROOT).text for command in named]
new.expect(until(new.is_ready, 60), f"stays out after {said}")
status = json.loads(first.binnacle("status", "-w", "json", *AS_ROOT).out)
checks = [each["check"] for each in status["findings"]]
end("joins" in checks and status["members"][0]["diskFreeBytes"] > 0, f"pod 1 votes, and status finds {checks}")
