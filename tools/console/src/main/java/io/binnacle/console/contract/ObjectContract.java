package io.binnacle.console.contract;

import io.binnacle.base.Bytes;
import io.binnacle.console.source.RevisionView.Shown;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of the {@link Contract} about Kubernetes' objects and other tables of values. */
public interface ObjectContract {
    /** The namespaces, and the kinds in one of them or in all. With {@code more}, both lists are cut short. */
    record Kinds(List<Bytes> namespaces, List<Kind> kinds, boolean more) {}

    /** A resource as kubectl names it, and the prefix of its objects. */
    record Kind(Bytes resource, String group, Bytes prefix, long count) {}

    /**
     * One page of objects. The next begins at {@code next}, which is a key unless the list is sorted by a column.
     *
     * @param unsorted if there are too many to sort, the key from which objects are missing on all pages
     * @param readBytes how much was read from the store for this page
     */
    record ObjectTable(
            Shown shown,
            List<String> columns,
            List<ObjectRow> rows,
            @Nullable Bytes next,
            @Nullable Bytes unsorted,
            long readBytes) {}

    /** An object with a cell for each column. A pod that is not ready has a trouble, which may be empty. */
    record ObjectRow(
            Bytes key,
            Bytes namespace,
            Bytes name,
            List<String> cells,
            @Nullable String trouble,
            @Nullable Instant created,
            int bytes) {}

    /** The values on a page of a folder, but for those that would take too long to read. */
    record Previews(List<Preview> previews) {}

    /** The start of a value, on one line and with its secrets masked. */
    record Preview(Bytes key, String text) {}

    /** A pod's owners, nearest first, and its steps, oldest first. */
    record Life(Bytes key, String uid, List<Owner> owners, List<Step> steps, List<OtherPod> others) {}

    /** An owner of a pod. The key is null if the owner cannot be found. */
    record Owner(String kind, String name, @Nullable Bytes key) {}

    /** One thing that happened to a pod. The key is the pod's or the event's. */
    record Step(
            long revision,
            @Nullable Instant time,
            boolean estimated,
            StepType type,
            String title,
            String detail,
            boolean warning,
            Bytes key) {}

    /** The kinds of steps. */
    enum StepType {
        CREATED,
        SCHEDULED,
        WAITING,
        RUNNING,
        FAILED,
        ENDED,
        TERMINATING,
        DELETED,
        EVENT
    }

    /** Another pod that had the same name, and the {@code at} that shows it. */
    record OtherPod(String uid, long revision) {}
}
