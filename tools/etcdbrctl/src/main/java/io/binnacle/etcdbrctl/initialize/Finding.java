package io.binnacle.etcdbrctl.initialize;

/** What validation makes of a data directory. */
sealed interface Finding {
    /** A member can start on it. */
    record Valid() implements Finding {}

    /** It is sound, but even with its log it ends before the backup. */
    record Behind(long revisionMax, long backupRevision) implements Finding {
        String reason() {
            return "it reaches revision " + revisionMax + " at most, but the backup reaches " + backupRevision;
        }
    }

    /** No key was ever stored there, so starting empty loses nothing. */
    record Blank() implements Finding {}

    /** It holds a member's data, but a member must not start on it. */
    record Unusable(String reason) implements Finding {}
}
