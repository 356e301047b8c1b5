#!/bin/bash
# `initialize` must not replace a sole member's sound data with the backup of a cluster that has another id, only
# because that one's revision is higher. Uses four ports.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; a=$last; start b $((p+2)); up $p; up $((p+2))
ctl $p put owner a >/dev/null; for _ in 1 2 3 4; do ctl $((p+2)) put owner b >/dev/null; done
br snapshot --once --endpoints "$(url $p)" 2>"$d/log" || exit 2
br snapshot --once --endpoints "$(url $((p+2)))" 2>>"$d/log"
stop $a
br initialize --data-dir "$d/a" --name a --initial-cluster "a=$(url $((p+1)))" \
  --initial-advertise-peer-urls "$(url $((p+1)))" --endpoints "$(url $p)" 2>"$d/init"
start a $p; up $p; seen=$(ctl $p get owner --print-value-only)
[ "$seen" = a ] && { echo "right: the member kept its own data"; exit 0; }
echo "wrong: after initialize, cluster a serves the data of cluster $seen"; exit 1
