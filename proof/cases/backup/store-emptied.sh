#!/bin/bash
# When the store loses its content under a running writer (a lost mount, a bucket made anew), the writer must take a new
# full snapshot or report a failure by its next collection, not add deltas to nothing.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
await() { for _ in $(seq 300); do grep -q "$1" "$2" && return; sleep 0.3; done; echo "never logged: $1"; exit 2; }
start a $p; up $p
"$BIN/etcdbrctl" snapshot --endpoints "$(url $p)" --delta-snapshot-period 1s --garbage-collection-period 2s \
  --schedule '@every 1h' --store-folder "$d/store" --snapstore-temp-directory "$d/tmp" 2>"$d/log" & pids="$pids $!"
await "verified that" "$d/log"; sleep 3; mv "$d/store" "$d/gone"
for i in $(seq 15); do ctl $p put k $i >/dev/null; sleep 1; done
br verify --level records 2>&1 | grep -q 'restorable: nothing' || { echo "right: there is a backup again"; exit 0; }
grep -q 'level=error' "$d/log" && { echo "right: the loss was reported"; exit 0; }
echo "wrong: $(ls "$d/store/v2" | wc -l) deltas saved without one error, and nothing can be restored"; exit 1
