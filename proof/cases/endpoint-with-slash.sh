#!/bin/bash
# etcdctl takes an endpoint as people copy it, with a slash at the end: http://127.0.0.1:2379/ The gRPC proxy takes it
# as well.
d=$(mktemp -d); p=${PORT:-42420}
"$BIN/etcd" --data-dir "$d/d" --listen-client-urls http://127.0.0.1:$p --advertise-client-urls http://127.0.0.1:$p \
  --listen-peer-urls http://127.0.0.1:$((p+1)) --initial-advertise-peer-urls http://127.0.0.1:$((p+1)) \
  --initial-cluster default=http://127.0.0.1:$((p+1)) >"$d/log" 2>&1 &
pid=$!; bad=""
for _ in $(seq 150); do grep -q 'ready to serve' "$d/log" && break; sleep 0.1; done
ctl() { timeout 8 "$BIN/etcdctl" --command-timeout=3s "$@" >"$d/out" 2>&1; }
ctl --endpoints=http://127.0.0.1:$p/ put a b || bad="$bad put,"
ctl --endpoints=http://127.0.0.1:$p/ endpoint health || bad="$bad endpoint health,"
ctl --endpoints=http://127.0.0.1:$p/ snapshot save "$d/s.db"; r=$?
[ $r = 0 ] || bad="$bad snapshot save$([ $r = 124 ] && echo ' (never ends)'),"
"$BIN/etcd" grpc-proxy start --endpoints=http://127.0.0.1:$p/ --listen-addr=127.0.0.1:$((p+2)) >"$d/proxy" 2>&1 &
proxy=$!
for _ in $(seq 100); do (exec 3<>/dev/tcp/127.0.0.1/$((p+2))) 2>/dev/null && break; sleep 0.1; done
ctl --endpoints=http://127.0.0.1:$((p+2)) get a || bad="$bad grpc-proxy,"
kill $proxy $pid; wait $proxy $pid 2>/dev/null; rm -rf "$d"
[ -z "$bad" ] && { echo "right: http://127.0.0.1:PORT/ is taken as an endpoint"; exit 0; }
echo "wrong: with --endpoints=http://127.0.0.1:PORT/ these fail:${bad%,}"; exit 1
