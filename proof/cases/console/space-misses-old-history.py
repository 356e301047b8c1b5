"""Space must name what fills the store. Here 40 MB are old values of one key, followed by 21,000 small writes."""

from concurrent.futures import ThreadPoolExecutor

from harness import end, sole
from harness.console import Console

member = sole("--unsafe-no-fsync", "--auto-compaction-retention=0")
for n in range(80):
    member.write("/hog/report", str(n % 10) * 500_000)
with ThreadPoolExecutor(8) as pool:
    list(pool.map(member.write, ["/beat/1"] * 21_000))
shares = Console(member.endpoints).ask("usage", prefix="/")["shares"]
sizes = {share["name"]: share["liveBytes"] + share["historyBytes"] for share in shares}
used = int(member.status()["dbSizeInUse"])
end(sizes.get("/hog/", 0) > used / 2, f"the store uses {used} bytes, nearly all for /hog/; Space shows {sizes}")
