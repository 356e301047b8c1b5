"""A case's surroundings, its verdicts and its waits."""

import atexit
import os
import shutil
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NoReturn

ROOT = Path(__file__).resolve().parents[3]
CALLED_IN = Path.cwd()
BIN = CALLED_IN / os.environ.get("BIN", ROOT / "bin")
PORT = int(os.environ.get("PORT", "22100"))
SCRATCH = Path(tempfile.mkdtemp())

os.chdir(SCRATCH)
atexit.register(shutil.rmtree, SCRATCH, ignore_errors=True)  # the first to be registered runs last
signal.signal(signal.SIGTERM, lambda *_: broken("the case was stopped"))


def _exit(code: int, text: str) -> NoReturn:
    line = " ".join(text.replace(f"{SCRATCH}/", "").split())
    print(line if len(line) <= 900 else f"{line[:300]} … {line[-600:]}", flush=True)
    sys.exit(code)


def end(right: object, seen: object) -> NoReturn:
    """Gives the verdict, with one line that says what was seen. Only the main thread can end a case."""
    _exit(0 if right else 1, f"{'right' if right else 'wrong'}: {seen}")


def broken(reason: object) -> NoReturn:
    _exit(2, f"cannot tell: {reason}")


def skip(need: str) -> NoReturn:
    _exit(77, f"skipped: needs {need}")


def expect[T](value: T | None, failure: object) -> T:
    """Returns a value that the product must yield. If it is false or empty, the verdict is "wrong"."""
    return value or end(False, failure)


def require[T](value: T | None, failure: object) -> T:
    """Returns a value that the preparation needs. If it is false or empty, the case cannot tell."""
    return value or broken(failure)


def during(seconds: float, pause: float = 0.2) -> Iterator[None]:
    """Repeats a loop for so long, and at least once."""
    limit = time.monotonic() + seconds
    yield
    while time.monotonic() + pause < limit:
        time.sleep(pause)
        yield


def until[T](condition: Callable[[], T | None], seconds: float, pause: float = 0.2) -> T | None:
    """Returns the condition's first true value, or None once the time is up."""
    for _ in during(seconds, pause):
        if value := condition():
            return value
    return None


def beside(job: Callable[..., object], *arguments: object) -> threading.Thread:
    """Runs a job in a thread that ends with the case at the latest."""
    thread = threading.Thread(target=job, args=arguments, daemon=True)
    thread.start()
    return thread


def restart_under(*command: str) -> None:
    """Starts the case anew under a command such as unshare, and returns in that second run. Call it first."""
    if "CASE_RESTARTED" in os.environ:
        return
    os.chdir(CALLED_IN)
    shutil.rmtree(SCRATCH)
    os.execvpe(command[0], [*command, sys.executable, "-B", *sys.argv], {**os.environ, "CASE_RESTARTED": "1"})
