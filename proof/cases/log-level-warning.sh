#!/bin/bash
# --log-level=warning, as people write it for warn (also ETCD_LOG_LEVEL=WARNING), is taken. Needs curl.
d=$(mktemp -d); p=${PORT:-42520}
ETCD_LOG_LEVEL=WARNING "$BIN/etcd" --data-dir "$d/d" --listen-client-urls http://127.0.0.1:$p --advertise-client-urls http://127.0.0.1:$p \
  --listen-peer-urls http://127.0.0.1:$((p+1)) --initial-advertise-peer-urls http://127.0.0.1:$((p+1)) \
  --initial-cluster default=http://127.0.0.1:$((p+1)) >"$d/log" 2>&1 &
pid=$!; up=""
for _ in $(seq 100); do
  curl -s -m 2 http://127.0.0.1:$p/health | grep -q true && { up=1; break; }
  kill -0 $pid 2>/dev/null || break
  sleep 0.1
done
kill $pid 2>/dev/null; wait $pid 2>/dev/null; end=$(grep -o 'unrecognized level[^,]*' "$d/log" | head -1); rm -rf "$d"
[ -n "$up" ] && { echo "right: the level WARNING is taken"; exit 0; }
echo "wrong: the member does not start: $end"; exit 1
