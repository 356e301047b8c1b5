"""One member is lost, and another starts on a copy of its directory. No counterpart in etcd, which does not wait.

It must pass /livez, serve no key, and tell /readyz and the doctor what it waits for. The command that it names must end
the wait.
"""

import shutil

from harness import BIN, b64, cluster, end, expect, kill, run, until, wipe

m1, m2, m3 = cluster(3)
m1.keep_writing(3)
kill(m2, m3)
run("cp", "-a", m2.data, "copy").require()
wipe(m2)
shutil.move("copy", m2.data)
m2.start()
m2.expect(until(lambda: m2.page("/livez") == "ok\n", 60), "fails /livez")
expect("is a copy" in m2.page("/readyz"), f"/readyz says {m2.page('/readyz')}")
expect(not m2.call("kv/range", key=b64("k"), serializable=True), "it serves keys that may be old")
advice = m1.binnacle("doctor", "--dial-timeout=10s").text
expect("run: " in advice, f"the doctor says: {advice}")
run("sh", "-c", f"{BIN}/{advice.split('run: ')[1].splitlines()[0]}").expect()
m2.expect(until(lambda: m2.has("k"), 30), "still waits")
m2.etcdctl("--command-timeout=30s", "put", "k", "v").expect()
end(True, "it serves after its command")
