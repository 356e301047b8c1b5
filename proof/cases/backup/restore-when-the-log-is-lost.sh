#!/bin/bash
# member/wal is gone, which is a reason to restore. The command of restore.md must work on that directory, as
# `initialize` does, or its refusal must spell out the flag that goes on (--wal-dir DATA-DIR/member/wal).
# shellcheck source=proof/cases/backup/.member
. "$(dirname "$0")/.member"
member; put a 1
br snapshot --once $E --store-folder "$d/store" || broken "$(last)"
kill $member; wait $member 2>/dev/null; rm -rf "$d/data/member/wal"
br restore --store-folder "$d/store" --data-dir "$d/data" || grep -qE -- '--wal-dir[ =][^ ]*member/wal' "$d/out" || wrong "restore refuses: $(last)"
echo "right: a directory without a log is restored, or the way is shown"
