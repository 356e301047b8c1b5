#!/bin/bash
# After SIGTERM etcd ends by that signal, which systemd takes for a clean end; exit code 143 makes the unit "failed"
# where it has no SuccessExitStatus=143, as no published unit of etcd has. Needs python3.
exec python3 - "$BIN/etcd" "${PORT:-42440}" <<'P'
import subprocess, sys, tempfile, time
etcd, p = sys.argv[1], int(sys.argv[2])
with tempfile.TemporaryDirectory() as d:
    log = open(d + '/log', 'w+b')
    run = subprocess.Popen([etcd, '--data-dir', d + '/d', '--listen-client-urls', f'http://127.0.0.1:{p}', '--advertise-client-urls',
        f'http://127.0.0.1:{p}', '--listen-peer-urls', f'http://127.0.0.1:{p+1}', '--initial-advertise-peer-urls',
        f'http://127.0.0.1:{p+1}', '--initial-cluster', f'default=http://127.0.0.1:{p+1}'], stdout=log, stderr=log)
    for _ in range(150):
        if b'ready to serve' in open(d + '/log', 'rb').read(): break
        time.sleep(0.1)
    run.terminate()
    status = run.wait(20)
if status in (0, -15): print('right: a clean end for systemd'); sys.exit(0)
print(f'wrong: exit code {status}, which leaves a unit of etcd "failed" after systemctl stop'); sys.exit(1)
P
