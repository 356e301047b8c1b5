#!/bin/bash
# Debian 12 and Ubuntu 24.04 ship etcd 3.4, which has no AuthStatus. Its snapshots, changes and users must be backed up,
# verified, put back and restored. Needs its program in ETCD34, or where .ci/install unpacks it.
# shellcheck source=proof/cases/backup/.member
. "$(dirname "$0")/.member"
old=${ETCD34:-$(dirname "$0")/../../interop/target/etcd34/usr/bin/etcd}
"$old" --version 2>/dev/null | grep -q 'Version: 3[.]4[.]' || { echo "skipped: no etcd 3.4; run .ci/install"; exit 77; }
mkdir "$d/old"; ln -s "$(realpath "$old")" "$d/old/etcd"; echo secret >"$d/password"
S="--store-folder $d/store --snapstore-temp-directory $d/tmp"; ROOT="--etcd-username root --etcd-password-file $d/password"
call() { curl -sf -H "Authorization: ${token-}" "http://127.0.0.1:$p/v3/$1" -d "$2" >"$d/said" || wrong "$1 fails"; }
login() { token=; call auth/authenticate '{"name":"root","password":"secret"}'; token=$(sed 's/.*"token":"\([^"]*\).*/\1/' "$d/said"); }
# await COUNT TEXT
await() { for _ in $(seq 300); do [ "$(grep -c -- "$2" "$d/writer")" -lt "$1" ] || return 0; sleep 0.2; done; wrong "no '$2': $(tail -1 "$d/writer")"; }

BIN=$d/old member; put a old; put a kept; call kv/compaction '{"revision":3,"physical":true}'; put c kept
br snapshot --once $E $S || wrong "snapshot: $(last)"
call auth/user/add '{"name":"root","password":"secret"}'; call auth/role/add '{"name":"root"}'; call auth/role/add '{"name":"app"}'
call auth/user/grant '{"user":"root","role":"root"}'; call auth/enable '{}'; login
"$BIN/etcdbrctl" snapshot $E $S $ROOT --delta-snapshot-period 1s --extra-snapshot-interval 1s \
  --schedule '@every 24h' --verification-schedule '@every 24h' 2>"$d/writer" & writer=$!; pids="$pids $!"
await 1 verified
call lease/grant '{"ID":7,"TTL":900}'; call kv/put '{"key":"Yg==","lease":7}'
call auth/role/grant '{"name":"app","perm":{"key":"YQ=="}}'; await 2 verified
call kv/deleterange '{"key":"YQ=="}'; await 1 -00000006-
br put-back $E $S $ROOT --to-revision 5 --prefix a --yes || wrong "put-back: $(last)"
await 1 -00000007-; kill $writer; wait $writer
! grep -m1 level=error "$d/writer" || exit 1
[ "$(grep -c 'saved v2/Full' "$d/writer")" = 2 ] || wrong "not one full snapshot for each change of users and roles"
br verify $S || wrong "verify: $(last)"

kill $member; wait $member 2>/dev/null; peer=http://127.0.0.1:$((p+1))
br restore $S --latest --data-dir "$d/data" --initial-cluster default=$peer --initial-advertise-peer-urls $peer || wrong "restore: $(last)"
BIN=$d/old member; login
call kv/range '{"key":"YQ=="}'; grep -q a2VwdA== "$d/said" || wrong "the key that was put back is not restored"
call auth/role/get '{"role":"app"}'; grep -q YQ== "$d/said" || wrong "the permission is not restored"
call lease/timetolive '{"ID":7}'; grep -q '"grantedTTL":"900"' "$d/said" || wrong "the lease is not restored"
br snapshot --once $E $S $ROOT || wrong "snapshot after the restore: $(last)"
echo "right: etcd 3.4 is backed up, put back and restored"
