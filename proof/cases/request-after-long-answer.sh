#!/bin/bash
# On an ordinary network (packets of 1,500 bytes) an HTTP/1.1 connection takes the next request after an answer of 560
# KB. Needs root or user namespaces (`unshare -rn`), curl.
[ -n "$INSIDE" ] || INSIDE=1 exec unshare -rn "$0"
ip link set lo mtu 1500 up; d=$(mktemp -d); url=http://127.0.0.1:2379
"$BIN/etcd" --data-dir "$d/d" >"$d/log" 2>&1 & pid=$!
for _ in $(seq 150); do grep -q 'ready to serve' "$d/log" && break; sleep 0.1; done
value=$(head -c 1000 /dev/zero | base64 -w0)
for i in $(seq 400); do curl -s -o /dev/null -d "{\"key\":\"$(printf k%04d "$i" | base64)\",\"value\":\"$value\"}" $url/v3/kv/put; done
deaf=0
for _ in 1 2 3 4 5; do
  curl -s -o /dev/null -m 5 -d '{"key":"AA==","range_end":"AA=="}' $url/v3/kv/range --next -s -o /dev/null -m 5 -d '{"key":"AA=="}' $url/v3/kv/range || deaf=$((deaf+1))
done
kill $pid; wait $pid 2>/dev/null; rm -rf "$d"
[ $deaf = 0 ] && { echo "right: the second request is answered"; exit 0; }
echo "wrong: in $deaf of 5 runs the second request on the connection got no answer"; exit 1
