"""etcdbrctl on the folder "store", and sole members at several sites that share it."""

from pathlib import Path

from harness.case import end
from harness.members import Member
from harness.processes import Result, tool
from harness.servers import Server

STORE = "--store-folder=store"
NIGHTLY = ("--delta-snapshot-period=0", "--schedule=@every 24h")


def etcdbrctl(*words: str) -> Result:
    return tool("etcdbrctl", *words, STORE, seconds=180)


def back_up(server: Server, *flags: str) -> None:
    etcdbrctl("snapshot", "--once", server.endpoints, *flags).expect()


def objects(pattern: str = "*") -> list[Path]:
    """The objects that other programs find in the store."""
    return list(Path("store/v2").glob(pattern))


class Site(Member):
    """A sole member whose key /a tells its data from that of other sites."""

    def __init__(self, n: int, name: str) -> None:
        super().__init__(n, name=name, timeout=30)

    def restore_backup(self, *flags: str) -> str:
        return etcdbrctl("restore", *self.identity(), *flags).expect()

    def mark(self, value: str, *flags: str) -> None:
        """Writes the key, and backs the site up."""
        self.write("/a", value)
        back_up(self, *flags)


def plain_restore_gives(value: str) -> None:
    """Ends the case with a restore that names no timeline."""
    site = Site(4, "next")
    site.restore_backup()
    found = site.start().up().get("/a")
    end(found == value, f'a plain restore has the keys of "{found}"')
