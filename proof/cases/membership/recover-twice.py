"""Two of five voters survive, and their logs end at the same entry, as is usual. No counterpart in etcd.

One and the same command is run on both hosts, as a playbook does. Only one of them may become a cluster.
"""

# @Covers(seconds = 27, paths = {"cli/recover/"})

import time

from harness import end, kill, members, require, serving, tool

m1, m2, m3, _, _ = members(5)
serving(m1.start(), m2.start(), m3.start())
time.sleep(1)  # for the last entry to reach all
kill(m1, m2, m3)
places = [f"--data-dir={each.data}" for each in (m1, m2)]
ends = [tool("binnacle", "recover", place).text.split("another host: ")[1].split()[0] for place in places]
require(ends[0].split("=")[2] == ends[1].split("=")[2], f"the logs differ: {ends}")
recovered = sum(tool("binnacle", "recover", place, *ends, "--lost=m3,m4,m5").ok for place in places)
end(recovered == 1, f"recovered on {recovered} of them")
