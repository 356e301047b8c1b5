#!/bin/bash
# A follower whose file differs from the other two members' must not yield a backup that counts as verified. A server
# that repairs or stops the follower first passes too. Uses six ports.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
all="a=$(url $((p+1))),b=$(url $((p+3))),c=$(url $((p+5)))"
start a $p --initial-cluster "$all"; start b $((p+2)) --initial-cluster "$all"; b=$last; start c $((p+4)) --initial-cluster "$all"
up $p; ctl $p put k GOODVALUE >/dev/null; up $((p+2)); ctl $((p+2)) get k >/dev/null; sleep 1; stop $b
python3 -c 'import sys; f=sys.argv[1]; x=open(f,"rb").read(); open(f,"wb").write(x.replace(b"GOODVALUE",b"EVILVALUE"))' "$d/b/member/snap/db"
up $p; start b $((p+2)) --initial-cluster "$all"; up $((p+2))
br snapshot --once --endpoints "$(url $((p+2))),$(url $p),$(url $((p+4)))" 2>"$d/log"
cat "$d"/store/v2/Full-* 2>/dev/null | gzip -dc 2>/dev/null | grep -aq EVILVALUE && br status >/dev/null || { echo "right: no wrong backup is called verified"; exit 0; }
echo "wrong: the verified backup holds a value that two of three members never had"; exit 1
