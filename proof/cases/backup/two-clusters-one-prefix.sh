#!/bin/bash
# Two running clusters that write to one prefix must not displace each other for ever: one writer has to stop or be
# refused. Uses four ports.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
await() { for _ in $(seq 300); do grep -q "$1" "$2" && return; sleep 0.3; done; echo "never logged: $1"; exit 2; }
start a $p; start b $((p+2)); up $p; up $((p+2)); ctl $p put owner a >/dev/null; ctl $((p+2)) put owner b >/dev/null
for at in $p $((p+2)); do
  "$BIN/etcdbrctl" snapshot --endpoints "$(url $at)" --delta-snapshot-period 1s --store-folder "$d/store" \
    --snapstore-temp-directory "$d/tmp" 2>"$d/log$at" & pids="$pids $!"
  await "saved\|level=error\|level=fatal" "$d/log$at"
done
for i in $(seq 15); do ctl $p put k $i >/dev/null; ctl $((p+2)) put k $i >/dev/null; sleep 1; done
n=$(br list | grep -c '^Timeline')
[ "$n" -le 3 ] && { echo "right: $n timelines"; exit 0; }
echo "wrong: $n timelines, each with a full snapshot, after 15 rounds of writes"; exit 1
