#!/bin/bash
# etcd runs in a systemd unit with MemoryDenyWriteExecute=yes. A JVM cannot, so the member must name that setting. The kernel's switch
# is set here as systemd sets it.
# BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import ctypes
if ctypes.CDLL(None).prctl(66, 0, 0, 0, 0) < 0: print('skipped: needs Linux 6.3'); sys.exit(77)
deny = 'import ctypes, os, sys; ctypes.CDLL(None).prctl(65, 1, 0, 0, 0); os.execv(sys.argv[1], sys.argv[1:])'
start(before=(sys.executable, '-c', deny))
said = open('log').read()
end('serving client traffic' in said or 'MemoryDenyWriteExecute' in said, said.splitlines()[-1])
P
