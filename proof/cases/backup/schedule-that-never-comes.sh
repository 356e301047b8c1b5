#!/bin/bash
# Scripts for etcd-backup-restore take one snapshot with a schedule that has no next date (31 February): that program
# saves a full snapshot and then ends, with an error. Ours must end too, with any exit code.
# shellcheck source=proof/cases/backup/.member
. "$(dirname "$0")/.member"
member; put a 1
"$BIN/etcdbrctl" snapshot $E --store-folder "$d/store" --schedule '0 0 31 2 *' --delta-snapshot-period 0s >"$d/out" 2>&1 &
run=$!; pids="$pids $run"
for _ in $(seq 900); do grep -q 'verified' "$d/out" && break; kill -0 $run 2>/dev/null || break; sleep 0.2; done
for _ in $(seq 100); do kill -0 $run 2>/dev/null || { echo "right: it ends"; exit 0; }; sleep 0.2; done
wrong "still running 20 s after its only snapshot, with nothing left to do; its last line: $(last)"
