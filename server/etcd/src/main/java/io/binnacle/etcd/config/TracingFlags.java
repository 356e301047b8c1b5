package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.tracing.SenderFacts;
import io.binnacle.etcd.tracing.Tracing;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether and where to export spans.
 *
 * @param address the collector's {@code host:port}
 * @param instanceId distinguishes this member from others with the same service name; empty for none
 * @param samplingPerMillion sampling rate, per million, for requests that carry no sampling decision
 */
public record TracingFlags(
        boolean enabled, String address, String serviceName, String instanceId, int samplingPerMillion) {

    private static final Logger LOG = LoggerFactory.getLogger(TracingFlags.class);
    private static final int MILLION = 1_000_000;

    static TracingFlags of(Flags flags) throws ConfigError {
        boolean enabled = flags.bool("enable-distributed-tracing", false);
        long rate = flags.number("distributed-tracing-sampling-rate", 0);
        if (enabled && rate < 0) throw wrong("tracing sampling rate must be positive");
        if (enabled && rate > MILLION) throw wrong("tracing sampling rate must be less than " + MILLION);
        return new TracingFlags(
                enabled,
                flags.text("distributed-tracing-address", "localhost:4317"),
                flags.text("distributed-tracing-service-name", "etcd"),
                flags.text("distributed-tracing-instance-id", ""),
                enabled ? (int) rate : 0);
    }

    /** Starts tracing. If tracing is disabled, returns null without loading any OpenTelemetry classes. */
    public @Nullable Tracing start() {
        if (!enabled) return null;
        Tracing tracing =
                Tracing.start(address, serviceName, instanceId, samplingPerMillion, SenderFacts.of(System.getenv()));
        LOG.atDebug()
                .addKeyValue("address", address)
                .addKeyValue("service-name", serviceName)
                .addKeyValue("service-instance-id", instanceId)
                .addKeyValue("sampling-rate", samplingPerMillion)
                .log("distributed tracing enabled");
        LOG.info("distributed tracing setup enabled");
        return tracing;
    }

    private static ConfigError wrong(String why) {
        return new ConfigError("distributed tracing configurition is not valid: (" + why + ")");
    }
}
