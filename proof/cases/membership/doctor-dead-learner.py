"""A learner has lost its data, say half way through a replacement.

The doctor's cure, carried out word for word, must make a new place for it. No counterpart in etcd.
"""

import json

from harness import EXISTING, Member, cluster, end, expect, require, until, wipe

(m1, m2), learner = cluster(2), Member(3)
m1.add(learner, learner=True)
learner.start(EXISTING, cluster=[m1, m2, learner])
learner.require(until(lambda: m1.listing(learner).get("name"), 40), "did not join")
old = m1.listing(learner)["ID"]
wipe(learner)
findings = json.loads(m1.binnacle("doctor", "-w", "json").out)["findings"]
cures = [cure for finding in findings for cure in finding["cure"]]
cure = require([each for each in cures if "member replace" in each and "NEW_NAME" not in each], "no cure is named")[0]
done = m1.binnacle(*cure.split()[1:], "--wait=10s")
expect(old not in [each["ID"] for each in m1.members()], done)
end(True, "the cure has made a new place")
