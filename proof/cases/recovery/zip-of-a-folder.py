"""A snapshot may be zipped. `zip -r night.zip night` writes the folder as the first entry, and that must open too."""

# @Covers(seconds = 6, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

from harness import end, sole, tool

member = sole()
member.write("/config/a", "kept")
Path("night").mkdir()
member.save("night/snapshot.db")
with ZipFile("night.zip", "w", ZIP_DEFLATED) as archive:
    archive.write("night")
    archive.write("night/snapshot.db")
tool("binnacle", "get", "/config/a", "--snapshot=night.zip").expect(0, "kept")
end(True, "the archive opens")
