"""Commands that run to their end, and processes that run beside the case."""

import atexit
import json
import os
import signal
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from harness.case import BIN, SCRATCH, broken, end, expect, require, until

Word = str | Path
Variables = Mapping[str, str]


def _environment(more: Variables | None) -> dict[str, str]:
    """Leaves out the host's proxies, since every case stays on this machine."""
    return {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")} | dict(more or {})


@dataclass(frozen=True)
class Result:
    """How a command has ended."""

    command: str
    code: int
    out: str
    err: str

    def __str__(self) -> str:
        return f"{self.command} exits with {self.code}: {self.text}"

    @property
    def ok(self) -> bool:
        return self.code == 0

    @property
    def text(self) -> str:
        return self.out + self.err

    def expect(self, code: int = 0, *parts: str) -> str:
        """Returns the text. The verdict is "wrong" unless the exit code is this one and the text has all parts."""
        right = self.code == code and all(part in self.text for part in parts)
        expect(right, f"expected exit code {code} and {list(parts)}, but {self}")
        return self.text

    def require(self) -> str:
        """Returns the output of a command that belongs to the preparation."""
        require(self.ok, self)
        return self.out


def run(*words: Word, env: Variables | None = None, stdin: str = "", seconds: float = 90) -> Result:
    """Runs a command. One that does not end in time makes the verdict "wrong"."""
    command = " ".join([Path(words[0]).name, *map(str, words[1:])])
    try:
        done = subprocess.run(
            words, input=stdin, env=_environment(env), capture_output=True, errors="replace", timeout=seconds
        )
    except subprocess.TimeoutExpired:
        end(False, f"{command} does not end within {seconds} s")
    return Result(command, done.returncode, done.stdout, done.stderr)


def tool(name: str, *words: Word, env: Variables | None = None, stdin: str = "", seconds: float = 90) -> Result:
    """Runs one of the programs under test."""
    return run(BIN / name, *words, env=env, stdin=stdin, seconds=seconds)


class Process:
    """A program that runs beside the case, and may be launched again. It is killed by its pid when the case ends."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.log_file = SCRATCH / f"{name}.log"
        self._child: subprocess.Popen[bytes] | None = None

    def launch(self, words: Sequence[Word], env: Variables | None = None) -> Self:
        """Starts the program with an empty log."""
        with self.log_file.open("w") as log:
            self._child = subprocess.Popen(
                words, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT, env=_environment(env)
            )
        atexit.register(self._child.wait)
        atexit.register(self._child.kill)
        return self

    @property
    def child(self) -> subprocess.Popen[bytes]:
        return self._child or broken(f"{self.name} was never started")

    def exited(self) -> bool:
        return self._child is None or self._child.poll() is not None

    def pause(self) -> None:
        self.child.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        self.child.send_signal(signal.SIGCONT)

    def proc(self, name: str) -> str:
        """The text of one of the process's files in /proc."""
        return Path(f"/proc/{self.child.pid}/{name}").read_text()

    def mib(self, *fields: str) -> int:
        """The sum of these fields of the process's status, such as VmHWM. A process that has ended has none."""
        lines = [] if self.exited() else self.proc("status").splitlines()
        return sum(int(line.split()[1]) for line in lines if line.startswith(fields)) // 1024

    def log(self) -> str:
        return self.log_file.read_text(errors="replace")

    def logged(self, text: str) -> int:
        return self.log().count(text)

    def warnings(self) -> list[str]:
        """The complete lines of a log in JSON whose level is not "info"."""
        lines = self.log().splitlines()
        return [line for line in lines if line.startswith("{") and line.endswith("}") and '"level":"info"' not in line]

    def complaint(self) -> str:
        """The last warning, or else the end of the log."""
        if not (warnings := self.warnings()):
            return self.log()[-260:] or "nothing logged"
        last = json.loads(warnings[-1])
        return " ".join(str(last.get(field, "")) for field in ("msg", "error", "reason")).strip()[:260]

    def expect[T](self, value: T | None, failure: str) -> T:
        """As the function of this name, but a failure names the process and quotes its complaint."""
        return value or end(False, f"{self.name} {failure}: {self.complaint()}")

    def require[T](self, value: T | None, failure: str) -> T:
        return value or broken(f"{self.name} {failure}: {self.complaint()}")


def kill(*processes: Process) -> None:
    """Kills the processes, one after the other."""
    for each in processes:
        each.child.kill()
        each.child.wait()


def stop(*processes: Process, seconds: float = 70) -> None:
    """Asks all processes to end at the same time, and waits for them."""
    for each in processes:
        each.child.terminate()
    for each in processes:
        each.expect(until(each.exited, seconds, pause=0.02), f"does not stop within {seconds} s")
