"""What the cases share. Importing it enters a scratch directory, which is removed at the end.

The names here are those that most cases need. The other modules each serve one subject, such as pods or backups.
"""

from harness.case import BIN, PORT, ROOT, SCRATCH, beside, broken, during, end, expect, require, skip, until
from harness.members import EXISTING, FULL, Member, cluster, leader_first, members, memory, real, serving, sole, wipe
from harness.processes import Process, Result, kill, run, stop, tool
from harness.servers import Json, b64, puts
