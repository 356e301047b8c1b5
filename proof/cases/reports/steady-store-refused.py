"""A store has stood at 92% of its quota, and nothing grows. After a restart it must take a small new key."""

import time

from harness import end, require, sole, stop

member = sole("--quota-backend-bytes=32000000")
member.fill_quota(lambda n: f"/registry/secrets/default/s{n}", bytes_max=29_400_000)
require(int(member.status()["dbSizeInUse"]) > 29_400_000, "a put failed")
stop(member)
member.start(env={"BINNACLE_AUTOPILOT_ACTIONS": "refuse-prefix=on"}).up()
time.sleep(3)  # for the autopilot to look
answer = member.try_put("/registry/secrets/default/new", "v")
end(answer.ok, "it is taken" if answer.ok else answer.text)
