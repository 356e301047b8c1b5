#!/bin/bash
# A member loses its disk and comes back empty, and the backup service goes on. A `restore` without a moment must then
# refuse or warn, not hand out the empty cluster in silence.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; a=$last; up $p; for v in 1 2 3; do ctl $p put /registry/k$v $v >/dev/null; done
br snapshot --once --endpoints "$(url $p)" 2>"$d/log" || exit 2
stop $a; rm -rf "$d/a"; start a $p; up $p
br snapshot --once --endpoints "$(url $p)" 2>>"$d/log"
br restore --data-dir "$d/new" --name a --initial-cluster "a=$(url $((p+1)))" \
  --initial-advertise-peer-urls "$(url $((p+1)))" >"$d/out" 2>&1 || { echo "right: refused"; exit 0; }
grep -q 'level=warning\|^keys  *3$' "$d/out" && { echo "right: warned, or restored the keys"; exit 0; }
br status >/dev/null; status=$?
echo "wrong: restore succeeds without a warning ($(grep '^keys' "$d/out" | tr -s ' ')), and status exits with $status"; exit 1
