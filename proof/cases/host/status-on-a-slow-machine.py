"""Each answer of a sound member takes a third of --command-timeout. `status` must not call that a lost quorum."""

# @Covers(seconds = 19, paths = {"client/status", "client/diagnosis"})

import socket
import time
from contextlib import suppress

from harness import PORT, end, sole, tool
from harness.network import Line, hang_up

TIMEOUT_SECONDS = 4


class SlowLine(Line):
    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        is_answer = source.getpeername()[1] == member.port
        with suppress(OSError):
            while source.recv(1, socket.MSG_PEEK):
                if is_answer:
                    time.sleep(TIMEOUT_SECONDS / 3)
                sink.sendall(source.recv(1 << 20))
        hang_up(source, sink)


member = sole()
member.write()
member.binnacle("status")  # both sides have then loaded their classes once
timeouts = [f"--{kind}-timeout={TIMEOUT_SECONDS}s" for kind in ("dial", "command")]
status = tool("binnacle", "status", f"--endpoints={SlowLine(PORT + 8, member.port).url}", *timeouts)
end(status.ok, status.text.splitlines()[0])
