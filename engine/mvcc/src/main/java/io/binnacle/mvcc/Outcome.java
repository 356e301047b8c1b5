package io.binnacle.mvcc;

/** The result of a request. */
public sealed interface Outcome {

    /**
     * The request was executed.
     *
     * @param body the response fields after the header; must be closed
     * @param events the changes, for watchers; empty for reads
     */
    record Done(long headerRevision, ResponseBody body, EventBatch events) implements Outcome {

        /** The result of a request that changed nothing. */
        static Done read(long headerRevision, ResponseBody body) {
            return new Done(headerRevision, body, new EventBatch(headerRevision, java.util.List.of()));
        }
    }

    /** The request was rejected and nothing changed. */
    record Refused(KvRefusal why) implements Outcome {}
}
