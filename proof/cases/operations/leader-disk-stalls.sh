#!/usr/bin/env bash
# The disk of the leader of three stalls, and later recovers. Right: the member fails /readyz but not yet /livez, a client
# that knows all three is never kept waiting, and the member serves again without a restart. etcd fails this case.
set -u
export BINNACLE_AUTOPILOT_ACTIONS=shed-clients=on
slowsync=$(dirname "$(readlink -f "$0")")/../../interop/slowsync
dir=$(mktemp -d)
pids=()
trap 'kill -9 "${pids[@]}" 2>/dev/null; wait 2>/dev/null; rm -rf "$dir"' EXIT
"$slowsync" /dev/null true || { echo "cannot delay syncs here"; exit 77; }

url() { echo "http://127.0.0.1:$((PORT + $1))"; }
code() { curl -s -m 2 -o /dev/null -w '%{http_code}' "$(url 0)$1"; }
is() { [ "$(code "$1")" = "$2" ]; }
put() { curl -s -m 1 "$(url "$1")/v3/kv/put" -d '{"key":"aw=="}'; }
# within SECONDS CONDITION…
within() {
  local end=$((SECONDS + $1))
  shift
  until "$@"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 0.2
  done
}
wrong() { echo "WRONG: $*"; exit 1; }

all=$(url 0),$(url 1),$(url 2)
for m in 0 1 2; do
  "$slowsync" "$dir/delay$m" "$BIN/etcd" --name "m$m" --data-dir "$dir/m$m" --listen-client-urls "$(url $m)" \
    --advertise-client-urls "$(url $m)" --listen-peer-urls "$(url $((m + 3)))" \
    --initial-advertise-peer-urls "$(url $((m + 3)))" --initial-cluster "m0=$(url 3),m1=$(url 4),m2=$(url 5)" \
    >"$dir/log$m" 2>&1 &
  pids+=($!)
done
healthy() { "$BIN/etcdctl" --endpoints "$all" endpoint health >/dev/null 2>&1; }
within 90 healthy || { echo "the cluster did not start"; exit 2; }
id=$("$BIN/etcdctl" --endpoints "$(url 0)" endpoint status | cut -d, -f2 | tr -d ' ')
"$BIN/etcdctl" --endpoints "$all" move-leader "$id" >/dev/null || { echo "cannot choose the leader"; exit 2; }

echo 3600000000 >"$dir/delay0"
put 0 >/dev/null
refuses() { put 0 | grep -q '"code":14'; }
within 20 refuses || wrong "the member keeps its clients waiting"
is /readyz 503 || wrong "/readyz answers $(code /readyz)"
is /livez 200 || wrong "/livez answers $(code /livez) already"
for round in 1 2 3 4 5 6; do
  said=$("$BIN/etcdctl" --endpoints "$all" --command-timeout 20s put k "$round" 2>&1) || wrong "${said##*$'\n'}"
done

echo 0 >"$dir/delay0"
within 30 is /readyz 200 || wrong "the member does not come back"
[ "$("$BIN/etcdctl" --endpoints "$(url 0)" get k --print-value-only)" = 6 ] || wrong "the member lacks the last put"
echo "ok: clients went elsewhere, and came back"
