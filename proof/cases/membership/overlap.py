"""What the cases of overlapping requests share: a cluster with long timeouts, and changes that are sent together."""
import threading, urllib.error, urllib.request
from case import *
SLOW = ('--heartbeat-interval=500', '--election-timeout=5000')
def leads(n):
    status = call(n, 'maintenance/status') or {}
    return 'leader' in status and status['leader'] == status['header']['member_id']
def found(size):
    """Starts the members, and returns their numbers with the leader first."""
    ns = range(1, size + 1)
    for n in ns: start(n, *SLOW, cluster=ns)
    serving(*ns)
    time.sleep(7)  # the strict check wants members that have been connected for 5 s
    return sorted(ns, key=leads, reverse=True)
def together(paused, changes):
    """Sends the changes 50 ms apart, while the paused members hold up the first one's commit. Returns how many were made."""
    made = []
    def change(n, what, body):
        try: made.append(urllib.request.urlopen(f'{client(n)}/v3/cluster/member/{what}', json.dumps(body).encode(), 20).read())
        except OSError: pass  # refused, or not answered
    threads = [threading.Thread(target=change, args=each) for each in changes]
    for n in paused: running[n].send_signal(signal.SIGSTOP)
    for each in threads: each.start(); time.sleep(0.05)
    time.sleep(0.7)
    for n in paused: running[n].send_signal(signal.SIGCONT)
    for each in threads: each.join()
    return len(made)
