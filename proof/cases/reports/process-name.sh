#!/bin/bash
# Scripts find the member by its name: etcd's tuning guide with `pgrep etcd`, a widely used image by a command line that begins with "etcd",
# monitors by the process's name. So that name must be etcd, and the command line must begin with the program that was started.
# BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: the preparation failed.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
member = start()
serves(member) or broken('the member did not start')
name, first = open(f'/proc/{member.pid}/comm').read().strip(), open(f'/proc/{member.pid}/cmdline').read().split('\0')[0]
end(name == 'etcd' and os.path.basename(first) == 'etcd', f'the process is named {name}, and its command line begins with {first}')
P
