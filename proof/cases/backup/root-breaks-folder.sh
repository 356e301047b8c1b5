#!/bin/bash
# `verify` or `restore` by root on the folder of a service that runs as another user must not stop that service's
# backups. Must run as root, with setpriv, and with an etcdbrctl that uid 65534 may run.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
[ "$(id -u)" = 0 ] || { echo "skipped: needs root"; exit 77; }
setpriv --reuid 65534 --regid 65534 --clear-groups test -x "$BIN/etcdbrctl" ||
  { echo "skipped: another user may not run $BIN/etcdbrctl"; exit 77; }
start a $p; up $p; ctl $p put k 1 >/dev/null
chmod 755 "$d"; install -d -m 700 -o 65534 -g 65534 "$d/store" "$d/cache"
service() { setpriv --reuid 65534 --regid 65534 --clear-groups "$BIN/etcdbrctl" snapshot --once \
  --endpoints "$(url $p)" --store-folder "$d/store" --snapstore-temp-directory "$d/cache" 2>"$d/log"; }
service || { tail -1 "$d/log"; exit 2; }
br verify >/dev/null 2>&1; ctl $p put k 2 >/dev/null
service && { echo "right: the service goes on"; exit 0; }
echo "wrong: after one verify by root: $(tail -1 "$d/log" | sed "s|$d||g; s/.*msg=//")"; exit 1
