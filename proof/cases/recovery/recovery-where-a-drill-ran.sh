#!/bin/bash
# A pod recovers production on the volume of an old drill, which was backed up into the same store. It must get production's keys. And a
# cluster that is restored in place without the journal must be backed up again.
# No counterpart in etcd. BIN: folder with the programs; needs python3 and eight ports. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from sites import *
prod = serve('prod', PROD); write(PROD, 'production'); once(PROD)
restore('site', REAL); drill = serve('site', REAL); write(REAL, 'drill'); once(REAL); stop(drill)
write(PROD, 'production'); once(PROD); stop(prod)
pod = [flag for flag in named('site', REAL) if not flag.startswith('--initial-cluster')] + ['--only-on=site']
if 'timeline 2' not in need(br('restore', *pod, '--once=again')): end(False, "the pod does not say that it takes the drill's timeline")
if not re.search(r'^timeline +1$', need(br('restore', *pod, '--once=real', '--accept')), re.M): end(False, "the recovery has the drill's keys")
shutil.rmtree('store/binnacle/branches')
restore('prod', PROD, '--ignore-journal', '--mark-compacted'); serve('prod', PROD); write(PROD, 'recovery'); once(PROD)
plain_restore_gives('recovery')
P
