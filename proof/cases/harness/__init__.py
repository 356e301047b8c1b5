"""What the cases share. Importing it enters a scratch directory, which is removed at the end.

The names here are those that most cases need. The other modules each serve one subject, such as pods or backups.
"""

import sys

if sys.version_info < (3, 15):  # noqa: UP036 - an older one would only report a syntax error in the modules below
    sys.exit("python3 must be 3.15 or newer")

from harness.case import BIN, PORT, ROOT, SCRATCH, beside, broken, during, end, expect, require, skip, until
from harness.members import EXISTING, FULL, Member, cluster, leader_first, members, memory, real, serving, sole, wipe
from harness.processes import Process, Result, kill, run, stop, tool
from harness.servers import Json, b64, puts
