package io.binnacle.etcd;

import io.binnacle.etcd.tracing.SenderFacts;
import io.binnacle.etcd.tracing.Tracing;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether and whereto spans are sent.
 *
 * @param address of the collector, {@code host:port}
 * @param instanceId of this member among those of the service's name; empty for none
 * @param samplingPerMillion of a million requests that bring no decision of their own, how many are traced
 */
record TracingFlags(boolean enabled, String address, String serviceName, String instanceId, int samplingPerMillion) {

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

    /** Begins to trace; null where nobody wants it, and then nothing of OpenTelemetry is loaded. */
    @Nullable
    Tracing start() {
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
