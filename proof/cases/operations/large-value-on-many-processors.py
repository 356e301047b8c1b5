"""A client puts a value of 1 MB, which --max-request-bytes allows, and reads it back. Both must work on a large node.

The member has the chart's defaults, 512 MiB and no limit on processors, and the node has 96.
"""

# @Covers(seconds = 4, paths = {"rpc/flow", "base/Parallelism"})

from pathlib import Path

from harness import end, sole
from harness.grpc import curl, field

member = sole(env={"BINNACLE_JAVA_OPTS": "-XX:ActiveProcessorCount=96 -XX:MaxRAM=512m"})
curl(member, "KV/Put", field(1, b"large") + field(2, bytes(1_000_000)), seconds=30).expect(0, "grpc-status: 0")
curl(member, "KV/Range", field(1, b"large"), seconds=30).expect(0, "grpc-status: 0")
size = Path("answer").stat().st_size
end(size > 1_000_000, f"the get returned {size} bytes")
