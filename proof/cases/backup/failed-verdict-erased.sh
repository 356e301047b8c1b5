#!/bin/bash
# After `verify` has found the newest state unrestorable, a passing `verify` of an earlier moment must not turn `status`
# green again.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; up $p; once() { br snapshot --once --schedule '@every 1h' --endpoints "$(url $p)" 2>>"$d/log" || exit 2; }
ctl $p put k 2 >/dev/null; once; ctl $p put k 3 >/dev/null; once
for f in "$d"/store/v2/Incr-*; do printf XXXX | dd of="$f" bs=1 seek=40 conv=notrunc 2>/dev/null; done
br verify >/dev/null 2>&1 && exit 2
br verify --to-revision 2 >/dev/null 2>&1
br status >/dev/null 2>&1 || { echo "right: status still fails"; exit 0; }
echo "wrong: status exits with 0, although the only delta is known to be damaged"; exit 1
