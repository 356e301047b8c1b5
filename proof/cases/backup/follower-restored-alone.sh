#!/bin/bash
# `initialize` must not turn a sound member of three into a cluster of its own. The founder of a cluster that grew by
# `member add` still names only itself in initial-cluster, and is behind the backup after any downtime. Uses six ports.
# shellcheck source=proof/cases/backup/.members
. "$(dirname "$0")/.members"
all="a=$(url $((p+1))),b=$(url $((p+3))),c=$(url $((p+5)))"
start a $p --initial-cluster "$all"; a=$last
start b $((p+2)) --initial-cluster "$all"; start c $((p+4)) --initial-cluster "$all"
up $p; ctl $p put k 1 >/dev/null; stop $a; up $((p+2))
for i in 2 3 4; do ctl $((p+2)) put k $i >/dev/null; done
br snapshot --once --endpoints "$(url $((p+2)))" 2>"$d/log" || exit 2
printf 'name: a\ninitial-advertise-peer-urls: %s\nadvertise-client-urls: %s\ninitial-cluster: a=%s\n' \
  "$(url $((p+1)))" "$(url $p)" "$(url $((p+1)))" >"$d/conf"
ETCD_CONF=$d/conf br initialize --data-dir "$d/a" --endpoints "$(url $p)" 2>"$d/init"
start a $p; up $p
ctl $p put only-a x >/dev/null
[ "$(ctl $((p+2)) get only-a --print-value-only)" = x ] && { echo "right: the member is still one of three"; exit 0; }
echo "wrong: a now lists $(ctl $p member list | wc -l) member and takes writes that b never sees"; exit 1
