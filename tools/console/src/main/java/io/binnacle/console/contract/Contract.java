package io.binnacle.console.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus.Action;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.ProgressMeter.Progress;
import io.binnacle.console.source.RevisionClock.Interval;
import io.binnacle.console.source.RevisionView.Shown;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Span;
import io.binnacle.console.source.Summaries;
import io.binnacle.kubernetes.Diff.Hunk;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.toolkit.restore.Difference;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The answers of all routes. {@code ContractTest} generates the pages' {@code contract.ts} from these records.
 * {@link Bytes} are keys or prefixes, and are sent as {@link Keys#text}. Ids are hexadecimal strings, because
 * JavaScript would round them as numbers.
 */
public interface Contract {
    /** A component's type in the pages, where that is narrower than its type in Java. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface TypeScript {
        String value();
    }

    /** The answer with any status from 400 on. The error tells people what went wrong and what to do. */
    record Failure(String error, Problem.Kind code) {}

    /** The answer with status 202: the page shows the progress and asks again. */
    record Preparing(Progress preparing) {}

    /** The secret that a page sends as its bearer token. */
    record Session(String session) {}

    /**
     * How the console was started.
     *
     * @param name the endpoints, or the file's name
     * @param backups where they are; null without a store
     * @param decrypts whether {@code --encryption-config} was given
     * @param kubernetesPrefix that of the built-in kinds; it ends in a slash
     * @param kubernetesPrefixes that one, and those of the cluster's other API servers
     */
    record About(
            String version,
            @TypeScript("'cluster' | 'snapshot' | 'demo'") String source,
            String name,
            @Nullable String backups,
            boolean writable,
            boolean reveals,
            boolean decrypts,
            Bytes kubernetesPrefix,
            List<Bytes> kubernetesPrefixes,
            Bytes visiblePrefix) {}

    /**
     * The health of a cluster, or the facts of a snapshot.
     *
     * @param status what {@code binnacle status -w json} prints; null for a snapshot
     * @param findings worst first
     * @param space of the fullest member; null if none answered
     * @param syncMillis the mean time of each member's log syncs, by its id
     * @param actions newest first
     * @param backup null without a store
     */
    record Cluster(
            ClusterHealth verdict,
            String sentence,
            @JsonRawValue @TypeScript("Status") @Nullable String status,
            @Nullable SnapshotFile snapshot,
            List<Finding> findings,
            @Nullable Space space,
            Map<String, Double> syncMillis,
            List<Action> actions,
            List<ClusterEvent> events,
            @Nullable LastBackup backup) {}

    /** Something that happened between two looks at the members. */
    record ClusterEvent(Instant from, Instant to, String text) {}

    /** The database file that is shown instead of a cluster. */
    record SnapshotFile(long fileBytes, long revision, long compactRevision) {}

    /** Something wrong, and the commands that cure it. A healthy one is only a note. */
    record Finding(ClusterHealth verdict, String text, List<String> cure) {}

    /** How much of its quota a member uses, and how fast that grows. */
    record Space(
            long usedBytes,
            @Nullable Long quotaBytes,
            @Nullable Long bytesPerHour,
            @Nullable Instant fullAt) {}

    /** How far the backups reach. With an error, the rest may be null. */
    record LastBackup(
            @Nullable Long revision,
            @Nullable Instant time,
            @Nullable String error) {}

    /**
     * The columns of a chart, summed over the members: a point every two seconds, for fifteen minutes at most. Times
     * are Unix seconds, rates are per second, and quantiles are milliseconds. Null means that nothing was measured.
     */
    record Series(
            @TypeScript("number[]") List<@Nullable Number> time,
            List<@Nullable Number> reads,
            List<@Nullable Number> writes,
            List<@Nullable Number> failures,
            List<@Nullable Number> requestP50,
            List<@Nullable Number> requestP99,
            List<@Nullable Number> syncP99) {}

    /** Binnacle's own counters of requests. */
    record Load(List<MemberLoad> members) {}

    /** Either a member's page {@code /debug/traffic}, or why there is none. */
    record MemberLoad(
            String name,
            @Nullable String error,
            @JsonRawValue @TypeScript("Traffic") @Nullable String traffic) {}

    /**
     * One page of a folder's children, in key order.
     *
     * @param next the {@code from} of the next page; null after the last
     * @param counting set while counts and sizes are being read; they are null then, but the names are complete
     */
    record Folder(
            Shown shown,
            Bytes prefix,
            @Nullable Long keys,
            @Nullable Long bytes,
            List<Child> children,
            @Nullable Bytes next,
            @Nullable Progress counting) {}

    /**
     * A key, or a folder, whose key ends in a slash or colon. The size is that of keys and values.
     *
     * @param name the part after the listed prefix; empty for a key that equals the prefix
     * @param revision of the last change; only for a key
     */
    record Child(
            Bytes key,
            Bytes name,
            boolean folder,
            @Nullable Long keys,
            @Nullable Long bytes,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long revision,

            @Nullable Instant time) {}

    /**
     * A key with its value.
     *
     * @param bytes the size of the stored value
     * @param editable the exact stored text, if it is plain UTF-8 and no Kubernetes object
     */
    record Pair(
            Shown shown,
            Bytes key,
            long createRevision,
            long modRevision,
            long version,
            @Nullable String lease,
            int bytes,
            @Nullable String editable,
            Value value) {}

    /**
     * A decoded value.
     *
     * @param format how it is stored below any encryption, unless it could not be decrypted
     * @param masked whether secrets in the text are masked; {@code reveal} asks for them
     * @param encryption such as {@code k8s:enc:aescbc:v1:key1}
     * @param note why it is not shown better, and what to do
     */
    record Value(
            ValueFormat format,
            @TypeScript("'yaml' | 'json' | 'text' | 'hex'") String syntax,
            String text,
            boolean masked,
            @Nullable String encryption,
            @Nullable String note,
            @Nullable ObjectName object) {}

    /** What identifies a Kubernetes object. */
    record ObjectName(String apiVersion, String kind, String namespace, String name, String uid) {}

    /** The revision that a put or a deletion made. */
    record Written(long revision) {}

    /** One line of the answer to a search. A page cancels the search by aborting the request. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    sealed interface SearchLine {}

    /** How many keys a search has looked at. The total is 0 if it is unknown. */
    @JsonTypeName("progress")
    record SearchProgress(long done, long total) implements SearchLine {}

    /** A key's first match, with the text around it. */
    @JsonTypeName("match")
    record SearchMatch(
            Bytes key,
            long revision,
            @TypeScript("'key' | 'value'") String in,
            String before,
            String match,
            String after)
            implements SearchLine {}

    /** The last line. If the limit of matches was reached, {@code next} is the {@code from} that finds more. */
    @JsonTypeName("end")
    record SearchEnd(Shown shown, long done, @Nullable Bytes next) implements SearchLine {}

    /** The last line of a search that failed after its status was sent. */
    @JsonTypeName("failure")
    record SearchFailure(@JsonUnwrapped Failure failure) implements SearchLine {}

    /**
     * The latest changes, newest first.
     *
     * @param revision the newest that was looked at; a page passes it as {@code after} to follow the present
     * @param more whether older ones were left out for the limit
     * @param unlisted how many keys of large deletions are only counted, so that no filter finds them
     * @param folded how many changes of leases, events and status lie among these
     * @param pending whether asking again brings more summaries
     * @param stalled why the console does not follow the cluster just now
     */
    record Changes(
            long revision,
            List<Revision> changes,
            boolean more,
            long unlisted,
            long folded,
            boolean pending,
            @Nullable String stalled) {}

    /**
     * One change of a key. The size is that of key and value, and 0 for a deletion. One that arrived late has no time,
     * but lies {@code between} two. For one of the past, a nearby change may tell {@code about} when.
     */
    record Change(
            long revision,
            @Nullable Instant time,
            Bytes key,
            ChangeLogEntry.Kind kind,
            int bytes,
            @Nullable Interval between,
            @Nullable Instant about) {
        public static Change of(Edit edit, Source source) {
            Interval between = edit.time() == null ? source.bounds(edit.revision()) : null;
            Instant about = edit.time() == null && between == null ? source.time(edit.revision()) : null;
            int bytes = edit.after().bytes();
            return new Change(edit.revision(), edit.time(), edit.key(), edit.kind(), bytes, between, about);
        }
    }

    /** The first leases of a moment, and the number of all. */
    record Leases(Shown shown, int total, List<Lease> leases) {}

    /**
     * A lease with its first keys.
     *
     * @param grantedSeconds null in the past, if the lease has ended since
     * @param remainingSeconds only in the present of a cluster
     */
    record Lease(
            String id,
            @Nullable Long grantedSeconds,
            @Nullable Long remainingSeconds,
            long keyCount,
            List<Bytes> keys) {}

    /** Users and roles have no history: a cluster shows those of the present, a backup those of its full snapshot. */
    record Access(boolean enabled, List<User> users, List<Role> roles) {}

    /** A user, without its password. */
    record User(String name, List<String> roles) {}

    /** What the users of a role may do. */
    record Role(String name, List<Permission> permissions) {}

    /** A right to some keys. Only a range has an end, which is null if the range is open. */
    record Permission(
            @TypeScript("'read' | 'write' | 'readwrite'") String type,
            @TypeScript("'key' | 'prefix' | 'range'") String shape,
            Bytes key,
            @Nullable Bytes end) {}

    /**
     * A key's revisions, newest first.
     *
     * @param next the {@code at} that gives older ones; null if there are none
     * @param compacted whether older revisions existed, and are compacted
     * @param audit the command that finds an object's deletion in the API server's audit log
     */
    record History(
            Bytes key,
            List<Revision> revisions,
            @Nullable Long next,
            boolean compacted,
            @Nullable String audit) {}

    /**
     * Who made a change.
     *
     * @param searched whether the console has audit logs
     * @param records what they say; several if a restore has used the revision again
     * @param unreadable a sentence for each file that may hold more
     */
    record Authors(boolean searched, List<String> records, List<String> unreadable) {}

    /** A change in a few words, and the program that made it. That name comes from the object, and is unverified. */
    record Revision(
            @JsonUnwrapped Change change,
            @Nullable String manager,
            String summary,
            @Nullable Request request) {
        public static Revision of(Edit edit, Source source, Summaries.Summary summary, @Nullable Request request) {
            return new Revision(Change.of(edit, source), summary.manager(), summary.text(), request);
        }
    }

    /** A request that deleted several keys: how many, what they all begin with, and the first of them. */
    record Request(long count, Bytes prefix, List<Bytes> keys) {}

    /**
     * How a key differs between two moments. Each side is a mod revision, or null where the key did not exist.
     *
     * @param truncated whether the values or their differences are too long to show in full
     */
    record Diff(
            Bytes key, @Nullable Long from, @Nullable Long to, boolean masked, boolean truncated, List<Hunk> hunks) {}

    /**
     * The whole history, from the oldest to the newest revision that can be shown.
     *
     * @param spans in order; revisions between two spans cannot be shown
     * @param reading set while the history is being read
     * @param notes what is missing, and why
     */
    record Timeline(
            long first,
            long last,
            List<Span> spans,
            List<Bucket> buckets,
            List<Burst> bursts,
            List<SavedSnapshot> snapshots,
            @Nullable Progress reading,
            List<String> notes) {}

    /** One of the timeline's equal parts. The changes are null where they were not read. */
    record Bucket(
            long first,
            long last,
            @Nullable Instant time,
            @Nullable Integer changes,
            int deletions) {}

    /**
     * Many changes of one kind, by whole requests. The name is their namespace, or what all their keys begin with. The
     * moment before them is {@code first - 1}, unless they are {@code partial} and may have begun earlier.
     */
    record Burst(
            ChangeLogEntry.Kind kind,
            io.binnacle.archive.history.Burst.Type group,
            Bytes name,
            long first,
            long last,
            @Nullable Instant time,
            long count,
            long requests,
            boolean partial) {}

    /** How many keys differ. */
    record Counts(long added, long changed, long removed) {
        public Counts(ToLongFunction<Difference.Kind> count) {
            this(
                    count.applyAsLong(Difference.Kind.ADDED),
                    count.applyAsLong(Difference.Kind.CHANGED),
                    count.applyAsLong(Difference.Kind.REMOVED));
        }
    }

    /** What differs between two moments. The keys are the first of the chosen namespace and kind, or of all. */
    record Comparison(
            Shown from,
            Shown to,
            @JsonUnwrapped Counts counts,
            List<Group> groups,
            List<ComparedKey> keys,
            boolean more) {}

    /** For plain keys, outside Kubernetes, the namespace is empty and the kind is the first part of the key. */
    record Group(
            String namespace,
            String kind,
            boolean plain,
            @JsonUnwrapped Counts counts) {}

    /** A key that differs, and its group. */
    record ComparedKey(
            String namespace,
            String kind,
            Bytes key,
            @TypeScript("keyof Counts") Difference.Kind change) {}

    /**
     * What fills the store, largest first. History before the revision {@code historyFrom} is estimated. The live keys
     * under the prefix that are in no share, as of another kind, have {@code uncountedBytes}.
     */
    record Usage(
            Shown shown,
            @JsonUnwrapped Size size,
            long historyFrom,
            long estimatedBytes,
            long uncountedBytes,
            @Nullable FileParts file,
            List<Share> shares,
            List<LargeKey> largest,
            List<RewrittenKey> rewritten) {}

    /** The bytes of a member's file at present. The rest is overhead, and history that no live key accounts for. */
    record FileParts(long live, long history, long estimated, long rest, long free) {}

    /** The size of some keys. History is the earlier values and deleted keys that the store still holds. */
    record Size(long keys, long liveBytes, long historyBytes) {}

    /** A prefix, key, kind or namespace, or the rest beyond the largest of these. A folder can be opened. */
    record Share(
            Bytes name,
            boolean rest,
            boolean folder,
            @JsonUnwrapped Size size) {}

    /** One of the largest keys, with the size of key and value. */
    record LargeKey(Bytes key, int bytes) {}

    /** A key's writes among the latest changes. The version counts from its creation, and is 0 if it is deleted. */
    record RewrittenKey(Bytes key, long writes, long bytes, long version) {}

    /**
     * Changes by prefix, busiest first. Columns are equally wide in time if all changes have one, else in revisions.
     */
    record Heat(@TypeScript("'time' | 'revision'") String axis, List<Column> columns, List<Row> rows) {}

    /** The revisions in a column of the heat map. */
    record Column(long first, long last, @Nullable Instant time) {}

    /** The writes to a prefix, or to all the rest, in each column. */
    record Row(Bytes name, boolean rest, List<Long> writes) {}

    /** A snapshot of the past, and the revision at its end. */
    record SavedSnapshot(String name, long revision, Instant time, long bytes) {}
}
