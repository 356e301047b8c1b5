package io.binnacle.etcd;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.config.StorageFlags;
import io.binnacle.member.state.credentials.TokenScheme;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** etcd's startup log messages about settings: zeros replaced by defaults, and exceeded limits. */
final class StartNotes {

    private static final Logger LOG = LoggerFactory.getLogger(StartNotes.class);
    private static final long REQUEST_BYTES_RECOMMENDED = 10L << 20;
    private static final long QUOTA_BYTES_RECOMMENDED = 8L << 30;
    private static final long PROGRESS_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final String QUOTA = "v3-applier";

    private StartNotes() {}

    /** Call before the member's files are opened. */
    static void early(ServerConfig config) {
        if (config.grpc().maxRequestBytes() > REQUEST_BYTES_RECOMMENDED) {
            LOG.atWarn()
                    .addKeyValue("max-request-bytes", config.grpc().maxRequestBytes())
                    .addKeyValue(
                            "max-request-size", HumanBytes.format(config.grpc().maxRequestBytes()))
                    .addKeyValue("recommended-request-bytes", REQUEST_BYTES_RECOMMENDED)
                    .addKeyValue("recommended-request-size", HumanBytes.format(REQUEST_BYTES_RECOMMENDED))
                    .log("exceeded recommended request limit");
        }
    }

    /** Call after the member's files are opened. */
    static void late(ServerConfig config, TokenScheme tokens) {
        if (tokens instanceof TokenScheme.Simple) LOG.warn("simple token is not cryptographically signed");
        quota(config.storage().quotaBackendBytes());
        if (config.snapshots().snapshotCount() == 0) {
            LOG.atInfo()
                    .addKeyValue("given-snapshot-count", 0)
                    .addKeyValue("updated-snapshot-count", config.snapshots().snapshotEntries())
                    .log("updating snapshot-count to default");
        }
        if (config.snapshots().snapshotCatchupEntries() == 0) {
            LOG.atInfo()
                    .addKeyValue("given-snapshot-catchup-entries", 0)
                    .addKeyValue(
                            "updated-snapshot-catchup-entries",
                            config.snapshots().catchupEntries())
                    .log("updating snapshot catch-up entries to default");
        }
        if (config.grpc().watchProgressNanos() != 0 && config.grpc().watchProgressNanos() < PROGRESS_NANOS_MIN) {
            LOG.atWarn()
                    .addKeyValue("min-watch-progress-notify-interval", GoDuration.format(PROGRESS_NANOS_MIN))
                    .log("adjusting watch progress notify interval to minimum period");
        }
    }

    private static void quota(long given) {
        if (given < 0) {
            LOG.atInfo()
                    .addKeyValue("quota-name", QUOTA)
                    .addKeyValue("quota-size-bytes", given)
                    .log("disabled backend quota");
            return;
        }
        long bytes = given == 0 ? StorageFlags.QUOTA_DEFAULT_BYTES : given;
        if (bytes > QUOTA_BYTES_RECOMMENDED) {
            LOG.atWarn()
                    .addKeyValue("quota-name", QUOTA)
                    .addKeyValue("quota-size-bytes", bytes)
                    .addKeyValue("quota-size", HumanBytes.format(bytes))
                    .addKeyValue("quota-maximum-size-bytes", QUOTA_BYTES_RECOMMENDED)
                    .addKeyValue("quota-maximum-size", HumanBytes.format(QUOTA_BYTES_RECOMMENDED))
                    .log("quota exceeds the maximum value");
        }
        LOG.atInfo()
                .addKeyValue("quota-name", QUOTA)
                .addKeyValue("quota-size-bytes", bytes)
                .addKeyValue("quota-size", HumanBytes.format(bytes))
                .log(given == 0 ? "enabled backend quota with default value" : "enabled backend quota");
    }
}
