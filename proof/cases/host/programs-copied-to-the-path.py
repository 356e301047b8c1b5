"""A copy of a program must run, or stop at once with one line that says what to do.

Most guides install etcd by copying its programs from the archive to /usr/local/bin.
"""

# @Covers(seconds = 1, paths = {"bin/etcd", "bin/binnacle"})

import re
import shutil

from harness import BIN, SCRATCH, end, run

(SCRATCH / "bin").mkdir()
shutil.copy(BIN / "etcd", "bin")
done = run("env", f"PATH={SCRATCH}/bin:/usr/bin:/bin", "etcd", "--version", seconds=20)
end(done.ok or re.search("(?i)ln -s|link", done.text), f"exit code {done.code}: {done.text[:200]}")
