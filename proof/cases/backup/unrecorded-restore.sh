#!/bin/bash
# A restore that cannot write to the store (read access is enough) must still lead to a new timeline, so that the
# history it rolled back stays for --keep-old-timelines. A copy of the store stands in for read-only access.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; a=$last; up $p; once() { br snapshot --once --endpoints "$(url $p)" 2>>"$d/log"; }
once || exit 2
for v in 1 2 3 4; do ctl $p put /registry/k $v >/dev/null; done   # revisions 2 to 5
once || exit 2; stop $a; cp -a "$d/store" "$d/copy"
"$BIN/etcdbrctl" restore --store-folder "$d/copy" --snapstore-temp-directory "$d/tmp" --to-revision 2 --data-dir "$d/a" \
  --name a --initial-cluster "a=$(url $((p+1)))" --initial-advertise-peer-urls "$(url $((p+1)))" >/dev/null 2>&1 || exit 2
start a $p; up $p; once
br verify --level records --timeline 1 --to-revision 4 >/dev/null 2>&1 && { echo "right: revision 4 is kept"; exit 0; }
echo "wrong: the first backup after the restore deleted revisions 2 to 5; timelines: $(br list | grep -c '^Timeline')"; exit 1
