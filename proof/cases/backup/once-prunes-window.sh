#!/bin/bash
# One more backup by hand, without retention flags, must not delete what the regular runs keep with --keep-window.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; up $p; once() { br snapshot --once --endpoints "$(url $p)" "$@" 2>>"$d/log" || exit 2; }
once --keep-window 72h
for v in wanted accident later; do ctl $p put k $v >/dev/null; done   # revisions 2 to 4
once --keep-window 72h
ctl $p compact 4 >/dev/null; sleep 1; once --keep-window 72h --schedule '@every 1s'
br verify --level records --to-revision 2 >/dev/null 2>&1 || exit 2
once
br verify --level records --to-revision 2 >/dev/null 2>&1 && { echo "right: revision 2 can still be restored"; exit 0; }
echo "wrong: a plain snapshot --once deleted revision 2, which was seconds old in a window of 72h"; exit 1
