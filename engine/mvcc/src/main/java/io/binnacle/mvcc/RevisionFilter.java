package io.binnacle.mvcc;

import io.binnacle.api.kv.Range;
import io.binnacle.mvcc.index.KeyRevision;

/** The four inclusive revision bounds of a range request. 0 means unbounded; negative bounds are taken literally. */
record RevisionFilter(long minMod, long maxMod, long minCreate, long maxCreate) {

    static RevisionFilter of(Range request) {
        return new RevisionFilter(
                request.minModRevision(),
                request.maxModRevision(),
                request.minCreateRevision(),
                request.maxCreateRevision());
    }

    boolean accepts(KeyRevision revision) {
        return (maxMod == 0 || revision.main() <= maxMod)
                && (minMod == 0 || revision.main() >= minMod)
                && (maxCreate == 0 || revision.create() <= maxCreate)
                && (minCreate == 0 || revision.create() >= minCreate);
    }
}
