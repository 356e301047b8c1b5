package io.binnacle.etcdbrctl.report;

/** The classes of errors, as they appear in metrics and in calls of the webhook. */
public enum Failure {
    /** The cluster did not respond, or refused a call. */
    CLUSTER,
    /** A full snapshot could not be taken or stored. */
    SNAPSHOT,
    /** Changes could not be stored, or the store cannot restore its newest state. */
    STORE,
    /** The history broke off, so a new base was needed. */
    GAP,
    /** A trial restore failed. */
    VERIFICATION,
    /** Old backups could not be deleted. */
    COLLECTION,
    /** The secondary store could not be brought up to date. */
    COPY,
    /** A member could not be defragmented. */
    DEFRAGMENTATION,
    /** A member's data directory could not be prepared. */
    INITIALIZATION,
    /** A Lease could not be renewed. */
    KUBERNETES
}
