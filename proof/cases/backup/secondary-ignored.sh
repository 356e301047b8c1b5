#!/bin/bash
# With the volume and the first store both lost, `initialize` must not start empty while the secondary store that it was
# given holds the backup. It may restore or fail.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; a=$last; up $p; ctl $p put k v >/dev/null
second="--secondary-store-folder $d/second --secondary-snapstore-temp-directory $d/tmp"
br snapshot --once --endpoints "$(url $p)" $second --secondary-backup-sync-enabled 2>"$d/log" || exit 2
stop $a; rm -rf "$d/a" "$d/store"/*
br initialize --data-dir "$d/a" --name a --initial-cluster "a=$(url $((p+1)))" $second \
  --initial-advertise-peer-urls "$(url $((p+1)))" --endpoints "$(url $p)" 2>"$d/init" || { echo "right: refused"; exit 0; }
[ -s "$d/a/member/snap/db" ] && { echo "right: restored from the secondary store"; exit 0; }
echo "wrong: exit 0 and an empty member, though the secondary store has $(ls "$d/second/v2" | wc -l) full snapshot"; exit 1
