#!/bin/bash
# A writer that is started without keys on an encrypted archive must refuse, not store the cluster in the clear.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
start a $p; up $p; ctl $p put k topsecretvalue >/dev/null; head -c 32 /dev/urandom | base64 >"$d/keys"
br snapshot --once --endpoints "$(url $p)" --encryption-key-file "$d/keys" 2>"$d/log" || exit 2
br snapshot --once --endpoints "$(url $p)" 2>>"$d/log"; status=$?
cat "$d"/store/v2/*[0-9].gz 2>/dev/null | gzip -dc 2>/dev/null | grep -aq topsecretvalue || { echo "right: nothing in the clear"; exit 0; }
echo "wrong: exit $status, and the value can be read from the store without a key"; exit 1
