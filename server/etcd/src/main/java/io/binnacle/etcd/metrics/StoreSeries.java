package io.binnacle.etcd.metrics;

import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.backend.BackendCounts;
import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.Series;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.mvcc.StoreCounts;
import io.binnacle.mvcc.watch.WatchCounts;
import io.binnacle.mvcc.watch.WatchHub;
import java.util.Map;
import java.util.TreeMap;

/** Store, database, lease and watcher metrics. */
final class StoreSeries {

    private StoreSeries() {}

    static void add(Series series, LocalMember member) {
        keys(series, member);
        compactions(series, member.counts().store);
        database(series, member);
        snapshots(series, member.counts());
        leases(series, member.counts());
        series.labelled(
                "etcd_debugging_server_alarms",
                "gauge",
                "Alarms for every member in cluster. 1 for 'server_id' label with current ID. "
                        + "2 for 'alarm_type' label with type of this alarm",
                () -> alarms(member.counts()));
    }

    private static void keys(Series series, LocalMember member) {
        StoreCounts counts = member.counts().store;
        series.counter("etcd_mvcc_range_total", "Total number of ranges seen by this member.", counts.ranges::sum);
        series.counter("etcd_mvcc_put_total", "Total number of puts seen by this member.", counts.puts::sum);
        series.counter("etcd_mvcc_delete_total", "Total number of deletes seen by this member.", counts.deletes::sum);
        series.counter("etcd_mvcc_txn_total", "Total number of txns seen by this member.", counts.txns::sum);
        series.gauge(
                "etcd_debugging_mvcc_total_put_size_in_bytes",
                "The total size of put kv pairs seen by this member.",
                counts.putBytes::sum);
        series.gauge(
                "etcd_debugging_mvcc_keys_total",
                "Total number of keys.",
                () -> member.published().kv().index().liveKeys());
        series.gauge(
                "etcd_debugging_mvcc_current_revision",
                "The current revision of store.",
                () -> member.published().kv().revision());
        series.gauge(
                "etcd_debugging_mvcc_compact_revision",
                "The revision of the last compaction in store.",
                () -> Math.max(0, member.published().kv().compactRevision()));
        series.histogram(
                "etcd_mvcc_hash_duration_seconds",
                "The latency distribution of storage hash operation.",
                member.counts().hashes);
        series.histogram(
                "etcd_mvcc_hash_rev_duration_seconds",
                "The latency distribution of storage hash by revision operation.",
                member.counts().keyHashes);
    }

    private static void compactions(Series series, StoreCounts counts) {
        series.histogram(
                "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
                "Bucketed histogram of index compaction pause duration.",
                counts.indexPauses);
        series.histogram(
                "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
                "Bucketed histogram of db compaction pause duration.",
                counts.batchPauses);
        series.histogram(
                "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
                "Bucketed histogram of db compaction total duration.",
                counts.compactions);
        series.gauge(
                "etcd_debugging_mvcc_db_compaction_last",
                "The unix time of the last db compaction. Resets to 0 on start.",
                counts::compactedSeconds);
        series.counter(
                "etcd_debugging_mvcc_db_compaction_keys_total",
                "Total number of db keys compacted.",
                counts.compactedRevisions::sum);
    }

    private static void database(Series series, LocalMember member) {
        BackendCounts counts = member.database().backend().counts();
        series.gauge(
                "etcd_mvcc_db_total_size_in_bytes",
                "Total size of the underlying database physically allocated in bytes.",
                () -> member.database().backend().sizeBytes());
        series.gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "Total size of the underlying database logically in use in bytes.",
                () -> member.database().backend().sizeInUseBytes());
        series.gauge(
                "etcd_mvcc_db_open_read_transactions",
                "The number of currently open read transactions",
                () -> member.database().backend().openStates());
        series.histogram(
                "etcd_disk_backend_commit_duration_seconds",
                "The latency distributions of commit called by backend.",
                counts.commits());
        // Pages are rebalanced as they are filled, so there is no separate rebalance phase.
        series.histogram(
                "etcd_debugging_disk_backend_commit_rebalance_duration_seconds",
                "The latency distributions of commit.rebalance called by bboltdb backend.",
                Histogram.doubling(0.001, 14));
        series.histogram(
                "etcd_debugging_disk_backend_commit_spill_duration_seconds",
                "The latency distributions of commit.spill called by bboltdb backend.",
                counts.fills());
        series.histogram(
                "etcd_debugging_disk_backend_commit_write_duration_seconds",
                "The latency distributions of commit.write called by bboltdb backend.",
                counts.writes());
        series.histogram(
                "etcd_disk_backend_defrag_duration_seconds",
                "The latency distribution of backend defragmentation.",
                counts.defragmentations());
        series.gauge(
                "etcd_disk_defrag_inflight",
                "Whether or not defrag is active on the member. 1 means active, 0 means not.",
                () -> member.database().backend().defragmenting() ? 1 : 0);
        series.gauge(
                "binnacle_backend_uncommitted_bytes",
                "Bytes waiting to be written to the database file.",
                () -> member.database().backend().uncommittedBytes());
    }

    private static void snapshots(Series series, MemberCounts counts) {
        series.histogram(
                "etcd_disk_backend_snapshot_duration_seconds",
                "The latency distribution of backend snapshots.",
                counts.snapshots);
        series.histogram(
                "etcd_debugging_snap_save_marshalling_duration_seconds",
                "The marshalling cost distributions of save called by snapshot.",
                counts.snapEncodings);
        series.histogram(
                "etcd_debugging_snap_save_total_duration_seconds",
                "The total latency distributions of save called by snapshot.",
                counts.snapSaves);
    }

    private static void leases(Series series, MemberCounts counts) {
        series.counter(
                "etcd_debugging_lease_granted_total", "The total number of granted leases.", counts.leasesGranted::sum);
        series.counter(
                "etcd_debugging_lease_revoked_total", "The total number of revoked leases.", counts.leasesRevoked::sum);
        series.counter(
                "etcd_debugging_lease_renewed_total",
                "The number of renewed leases seen by the leader.",
                counts.leasesRenewed::sum);
        series.counter(
                "etcd_debugging_server_lease_expired_total",
                "The total number of expired leases.",
                counts.leasesExpired::sum);
        series.histogram("etcd_debugging_lease_ttl_total", "Bucketed histogram of lease TTLs.", counts.leaseTtls);
    }

    private static Map<String, Long> alarms(MemberCounts counts) {
        TreeMap<String, Long> sorted = new TreeMap<>();
        counts.alarms.forEach((alarm, count) -> {
            AlarmType type = AlarmType.forNumber(alarm.type());
            sorted.put(
                    "alarm_type=\"" + (type == null ? Integer.toString(alarm.type()) : type.name()) + "\",server_id=\""
                            + Member.hex(alarm.member()) + "\"",
                    count.sum());
        });
        return sorted;
    }

    /** Registers the watcher metrics once the watch hub exists. */
    static void watchers(Series series, WatchHub hub) {
        WatchCounts counts = hub.counts();
        series.gauge("etcd_debugging_mvcc_watch_stream_total", "Total number of watch streams.", hub::streams);
        series.gauge("etcd_debugging_mvcc_watcher_total", "Total number of watchers.", hub::watchers);
        series.gauge(
                "etcd_debugging_mvcc_slow_watcher_total", "Total number of unsynced slow watchers.", hub::slowWatchers);
        series.counter(
                "etcd_debugging_mvcc_events_total", "Total number of events sent by this member.", counts.events::sum);
        series.gauge(
                "etcd_debugging_mvcc_pending_events_total", "Total number of pending events to be sent.", hub::pending);
        series.histogram(
                "etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds",
                "The total duration in seconds of running through the send loop watch stream response all events.",
                counts.sends);
        series.histogram(
                "etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds",
                "The average duration in seconds of running through the send loop watch stream response, per event.",
                counts.sendsPerEvent);
        series.histogram(
                "etcd_debugging_server_watch_send_loop_control_stream_duration_seconds",
                "The total duration in seconds of running through the send loop control stream response.",
                counts.answers);
        series.histogram(
                "etcd_debugging_server_watch_send_loop_progress_duration_seconds",
                "The total duration in seconds of running through the progress loop control stream response.",
                counts.reports);
    }
}
