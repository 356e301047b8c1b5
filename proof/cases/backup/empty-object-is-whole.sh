#!/bin/bash
# `status` must notice that the only full snapshot in a folder has shrunk to 0 bytes, as it does for any other size.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; up $p; ctl $p put k v >/dev/null
br snapshot --once --endpoints "$(url $p)" 2>"$d/log" || exit 2
for f in "$d"/store/v2/Full-*; do : >"$f"; done
br status >"$d/out" 2>&1 || { echo "right: status fails"; exit 0; }
echo "wrong: status exits with 0 and $(grep -c ' ok ' "$d/out") conditions ok, although the only base is empty"; exit 1
