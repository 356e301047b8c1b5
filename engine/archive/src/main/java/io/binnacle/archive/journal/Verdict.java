package io.binnacle.archive.journal;

/** What a test of a base and its deltas has shown. */
public sealed interface Verdict {

    /** What is wrong, as it is shown and stored; empty if nothing is. */
    String failure();

    /** They restore. */
    record Passed() implements Verdict {
        @Override
        public String failure() {
            return "";
        }
    }

    /** They do not restore, or give another hash than their cluster had. */
    record Failed(String failure) implements Verdict {}

    /** A member's snapshot differs from them in the place that {@code where} tells. Only a newer base ends this. */
    record Disputed(String where) implements Verdict {
        public static final String REMEDY = "the member's file is probably damaged: restore the backup, or find the"
                + " keys with etcdbrctl diff and write them anew";

        /** The stored text begins so. */
        static final String HEADING = "the cluster's data differs from the backup ";

        @Override
        public String failure() {
            return HEADING + where;
        }
    }
}
