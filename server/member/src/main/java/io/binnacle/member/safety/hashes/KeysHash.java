package io.binnacle.member.safety.hashes;

import io.binnacle.mvcc.HashAnswer;

/**
 * A member's hash of its keys.
 *
 * @param current the member's revision when it took the hash
 * @param compacted the compact revision that the hash begins at; -1 before the first compaction
 * @param revision the revision that it ends at; 0 if an audited member could not hash the one that was asked for
 */
public record KeysHash(long current, int hash, long compacted, long revision) {

    /** Takes the answer for the latest revision, which a store never refuses. */
    public static KeysHash of(HashAnswer latest) {
        return switch (latest) {
            case HashAnswer.Hash(int hash, long revision, long compacted, long current) ->
                new KeysHash(current, hash, compacted, revision);
            case HashAnswer.Refused(var why) ->
                throw new IllegalStateException("cannot hash the latest revision: " + why);
        };
    }

    /** Whether both cover the same revisions. */
    boolean isComparable(KeysHash other) {
        return revision == other.revision && compacted == other.compacted;
    }

    /** Whether both describe the same keys. */
    public boolean matches(KeysHash other) {
        return isComparable(other) && hash == other.hash;
    }

    /** Whether both cover the same revisions and describe other keys. */
    public boolean contradicts(KeysHash other) {
        return isComparable(other) && hash != other.hash;
    }
}
