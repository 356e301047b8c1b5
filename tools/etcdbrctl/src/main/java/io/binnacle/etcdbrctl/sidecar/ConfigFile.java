package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.base.text.GoNumbers;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.yaml.YamlValue;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Translates {@code --config-file} into flag values. */
final class ConfigFile {
    static final Flag FLAG = Flag.string("config-file", "YAML file that replaces the flags for which it has keys");

    private static final String STORE = """
        provider=storage-provider container=store-container prefix=store-prefix tempDir=snapstore-temp-directory
        endpointOverride=store-endpoint-override maxParallelChunkUploads=max-parallel-chunk-uploads
        minChunkSize=min-chunk-size\
        """;

    /** The flag for each dotted key. Go matches keys without regard to case. */
    private static final Map<String, String> FLAGS = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        section("", "defragmentationSchedule=defragmentation-schedule useEtcdWrapper=use-etcd-wrapper");
        section("etcdConnectionConfig.", """
            endpoints=endpoints serviceEndpoints=service-endpoints username=etcd-username password=etcd-password
            certFile=cert keyFile=key caFile=cacert connectionTimeout=etcd-connection-timeout
            snapshotTimeout=etcd-snapshot-timeout defragTimeout=etcd-defrag-timeout
            insecureTransport=insecure-transport insecureSkipVerify=insecure-skip-tls-verify\
            """);
        section("serverConfig.", """
            port=server-port server-cert=server-cert server-key=server-key enableProfiling=enable-profiling\
            """);
        section("snapshotterConfig.", """
            schedule=schedule deltaSnapshotPeriod=delta-snapshot-period maxBackups=max-backups
            deltaSnapshotMemoryLimit=delta-snapshot-memory-limit garbageCollectionPeriod=garbage-collection-period
            garbageCollectionPolicy=garbage-collection-policy
            deltaSnapshotRetentionPeriod=delta-snapshot-retention-period\
            """);
        section("snapstoreConfig.", STORE);
        section("secondarySnapstoreConfig.StoreConfig.", STORE.replace("=", "=secondary-"));
        section("secondarySnapstoreConfig.", """
            backupSyncEnabled=secondary-backup-sync-enabled syncPeriod=secondary-backup-sync-period\
            """);
        section("compressionConfig.", "enabled=compress-snapshots policy=compression-policy");
        section("restorationConfig.", """
            name=name dataDir=data-dir tempDir=restoration-temp-snapshots-dir initialCluster=initial-cluster
            initialClusterToken=initial-cluster-token initialAdvertisePeerURLs=initial-advertise-peer-urls
            skipHashCheck=skip-hash-check maxFetchers=max-fetchers maxTxnOps=max-txn-ops
            maxRequestBytes=max-request-bytes maxCallSendMsgSize=max-call-send-message-size
            embeddedEtcdQuotaBytes=embedded-etcd-quota-bytes autoCompactionMode=auto-compaction-mode
            autoCompactionRetention=auto-compaction-retention\
            """);
        section("healthConfig.", """
            snapshotLeaseRenewalEnabled=enable-snapshot-lease-renewal fullSnapshotLeaseName=full-snapshot-lease-name
            memberLeaseRenewalEnabled=enable-member-lease-renewal deltaSnapshotLeaseName=delta-snapshot-lease-name
            heartbeatDuration=k8s-heartbeat-duration\
            """);
        section("leaderElectionConfig.", """
            reelectionPeriod=reelection-period etcdConnectionTimeout=etcd-connection-timeout-leader-election\
            """);
        section("exponentialBackoffConfig.", """
            multiplier=backoff-multiplier attemptLimit=backoff-attempt-limit thresholdTime=backoff-threshold-time\
            """);
    }

    private ConfigFile() {}

    private static void section(String prefix, String pairs) {
        for (String pair : pairs.split("\\s+", -1)) {
            int equals = pair.indexOf('=');
            FLAGS.put(prefix + pair.substring(0, equals), pair.substring(equals + 1));
        }
    }

    /** Replaces all flags that a file can set by the file's values or their defaults. The other flags stay. */
    static void apply(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        if (flags.string(FLAG.name()).isEmpty()) return;
        Log log = Log.of(call);
        for (String flag : FLAGS.values()) {
            if (flags.given(flag)) log.warn("--" + flag + " is ignored: set it in the configuration file");
            flags.reset(flag);
        }
        try {
            YamlValue file = YamlValue.read(call.console().file(flags.string(FLAG.name())));
            if (file.value() == null) log.warn("the configuration file is empty, so the defaults apply");
            take("", file, flags, log);
        } catch (IOException e) {
            throw CommandFailure.of(1, "failed to load the config from file: " + Log.describe(e));
        }
    }

    private static void take(String prefix, YamlValue section, FlagValues flags, Log log) throws IOException {
        if (section.value() != null && !section.isMapping()) {
            throw new IOException("expected keys and values at " + (prefix.isEmpty() ? "the top" : prefix));
        }
        for (Map.Entry<String, YamlValue> field : section.fields().entrySet()) {
            String key = prefix + field.getKey();
            String flag = FLAGS.get(key);
            if (flag != null) {
                set(flags, flag, key, field.getValue());
            } else if (FLAGS.keySet().stream()
                    .anyMatch(known -> known.regionMatches(true, 0, key + ".", 0, key.length() + 1))) {
                take(key + ".", field.getValue(), flags, log);
            } else {
                log.warn("ignoring the unknown key " + key + " in the configuration file");
            }
        }
    }

    private static void set(FlagValues flags, String flag, String key, YamlValue value) throws IOException {
        boolean takesList = flag.endsWith("endpoints") || flag.endsWith("urls");
        for (YamlValue each : takesList ? value.elements() : List.of(value)) {
            if (each.isMapping() || each.value() instanceof List) {
                throw new IOException(key + ": expected a single value");
            }
            try {
                if (each.value() != null) flags.set(flag, each.text());
            } catch (GoNumbers.Malformed e) {
                throw new IOException(key + ": " + e.getMessage(), e);
            }
        }
    }
}
