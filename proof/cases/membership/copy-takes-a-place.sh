#!/bin/bash
# The volumes of a running release are copied into another namespace, as Velero does (velero-io/velero#6328). Here it is
# one pod. Then the original pod is down for a while, as in a node drain. The copy must not take its place in the
# original cluster. etcd is no safer: it takes the copy's writes too, and the real member then panics. But a pod knows
# its own name, and can tell.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

prod, copy = Release('prod', 1, 3), Release('copy', 2, 3); prod.start(0, 1, 2); prod.expect(0, 1, 2)
prod.stop(2); shutil.copytree('prod2', 'copy2'); copy.start(2)
def moved(): return [url for each in prod.members(0) for url in each['peerURLs'] if '.copy.' in url]
until(moved, 40); wrote = copy.put(2, 'of-the-copy') and prod.has(0, 'of-the-copy')
if not moved() and not wrote: end(True, 'the copy stays out')
prod.start(2); until(lambda: prod.ready(2) or 'admit' in prod.said(2), 25)
end(False, f'the original cluster lists {moved()}' + (', and takes writes through the copy' if wrote else '')
    + ('' if prod.ready(2) else '; its own pod stays out'))
P
