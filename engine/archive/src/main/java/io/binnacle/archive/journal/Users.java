package io.binnacle.archive.journal;

/** What a writer's statement tells of the cluster's users and roles, by their revision. */
public sealed interface Users {

    /** Nothing: they are unknown, or were told before. */
    record Untold() implements Users {}

    /** The base that comes with the statement holds them. */
    record Stored(long revision) implements Users {}

    /** The cluster had them, and no base need hold them. */
    record Live(long revision) implements Users {}

    /** Takes their revision, which is 0 if there is nothing to tell. */
    static Users of(long revision, boolean inBase) {
        if (revision == 0) return new Untold();
        return inBase ? new Stored(revision) : new Live(revision);
    }
}
