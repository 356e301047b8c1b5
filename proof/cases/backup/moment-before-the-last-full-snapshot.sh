#!/bin/bash
# With default retention, a moment seconds before the newest full snapshot can still be restored by its time: an
# accident at 02:58 is noticed after 03:00.
# shellcheck source=proof/cases/backup/.member
. "$(dirname "$0")/.member"
S="--store-folder $d/store"
member; put a old
br snapshot --once $E $S || broken "$(last)"
put a good; br snapshot --once $E $S || broken "$(last)"
sleep 1; moment=$(date -u +%FT%TZ); sleep 1
put a accident
br snapshot --once $E $S --schedule '@every 1s' || broken "$(last)" # stands for the full hour
br restore $S --dry-run --to-time $moment && grep -qE '^revision +3$' "$d/out" || wrong "a moment of $(($(date +%s) - $(date -d $moment +%s))) s ago is gone: $(last)"
echo "right: the moment before the newest full snapshot can be restored"
