#!/bin/bash
# --to-time takes a time that has its zone in the forms that date(1), journalctl and logs print.
# shellcheck source=proof/cases/backup/.member
. "$(dirname "$0")/.member"
member; put a 1
br snapshot --once $E --store-folder "$d/store" || broken "$(last)"
now=$(date +%s); bad=""
for form in '%F %T%:z' '%FT%T%z' '%F %T UTC'; do
  t=$(date -u -d @$now "+$form")
  br restore --store-folder "$d/store" --dry-run --to-time "$t" || bad="$bad '$t'"
done
[ -z "$bad" ] || wrong "refused:$bad; the last with $(last)"
echo "right: all three forms are taken"
