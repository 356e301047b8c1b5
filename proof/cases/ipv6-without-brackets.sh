#!/bin/bash
# An IPv6 address without brackets in the URLs that a member tells others is refused at the start (kubeadm#1212,
# kubermatic#13124).
d=$(mktemp -d); p=${PORT:-42400}; bad=""
for flag in advertise-client-urls initial-advertise-peer-urls; do
  client=http://127.0.0.1:$p; peer=http://127.0.0.1:$((p+1))
  [ $flag = advertise-client-urls ] && client=http://fd00:20::2:$p || peer=http://fd00:20::2:$((p+1))
  "$BIN/etcd" --data-dir "$d/$flag" --listen-client-urls http://127.0.0.1:$p --advertise-client-urls $client \
    --listen-peer-urls http://127.0.0.1:$((p+1)) --initial-advertise-peer-urls $peer --initial-cluster default=$peer >"$d/log" 2>&1 &
  pid=$!
  for _ in $(seq 100); do
    kill -0 $pid 2>/dev/null || break
    grep -q 'ready to serve' "$d/log" && { bad="$bad --$flag"; break; }
    sleep 0.1
  done
  kill $pid 2>/dev/null; wait $pid 2>/dev/null
done
rm -rf "$d"
[ -z "$bad" ] && { echo "right: http://fd00:20::2:PORT is refused"; exit 0; }
echo "wrong: the member starts and tells others http://fd00:20::2:PORT in$bad"; exit 1
