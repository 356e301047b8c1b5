#!/bin/bash
# A health check made by hand with bash's /dev/tcp (images without curl), whose lines end with \n alone, gets its
# answer.
d=$(mktemp -d); p=${PORT:-42410}
"$BIN/etcd" --data-dir "$d/d" --listen-client-urls http://127.0.0.1:$p --advertise-client-urls http://127.0.0.1:$p \
  --listen-peer-urls http://127.0.0.1:$((p+1)) --initial-advertise-peer-urls http://127.0.0.1:$((p+1)) \
  --initial-cluster default=http://127.0.0.1:$((p+1)) >"$d/log" 2>&1 &
pid=$!
for _ in $(seq 150); do grep -q 'ready to serve' "$d/log" && break; sleep 0.1; done
exec 3<>/dev/tcp/127.0.0.1/$p
printf 'GET /health HTTP/1.1\nHost: localhost\nConnection: close\n\n' >&3
answer=$(timeout 5 cat <&3 | tr -d '\r'); exec 3>&-
kill $pid; wait $pid 2>/dev/null; rm -rf "$d"
case $answer in *'"health":"true"'*) echo "right: a request with plain newlines is answered"; exit 0 ;; esac
echo "wrong: a health check with plain newlines gets: $(head -1 <<<"$answer")"; exit 1
