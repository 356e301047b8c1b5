package io.binnacle.etcd.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.GoJson;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.raft.core.Status;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /debug/vars}: etcd's variables, including the memory statistics that have a JVM equivalent. Safe to use
 * from any event loop.
 */
public final class DebugVars implements HttpHandler {

    private final LocalMember member;
    private final List<String> commandLine;

    public DebugVars(LocalMember member, List<String> commandLine) {
        this.member = member;
        this.commandLine = commandLine;
    }

    @Override
    public void handle(HttpExchange exchange) {
        member.raft()
                .status(status -> exchange.loop().execute(() -> {
                    StringBuilder out = new StringBuilder("{\n\"cmdline\": [");
                    String separator = "";
                    for (String word : commandLine) {
                        GoJson.quote(out.append(separator), word);
                        separator = ",";
                    }
                    out.append("],\n\"file_descriptor_limit\": ").append(fileDescriptorLimit());
                    memory(out.append(",\n\"memstats\": "));
                    raft(out.append(",\n\"raft.status\": "), status);
                    exchange.start(200, Metadata.of("Content-Type", "application/json; charset=utf-8"));
                    exchange.write(Bytes.utf8(out.append("\n}\n").toString()));
                    exchange.end();
                }));
    }

    private static long fileDescriptorLimit() {
        boolean unix =
                ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.UnixOperatingSystemMXBean;
        return unix
                ? ((com.sun.management.UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getMaxFileDescriptorCount()
                : 0;
    }

    private static void memory(StringBuilder out) {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        MemoryUsage other = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        long collections = 0;
        long pausedMillis = 0;
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            collections += Math.max(0, collector.getCollectionCount());
            pausedMillis += Math.max(0, collector.getCollectionTime());
        }
        out.append("{\"Alloc\":")
                .append(heap.getUsed())
                .append(",\"Sys\":")
                .append(heap.getCommitted() + other.getCommitted())
                .append(",\"HeapAlloc\":")
                .append(heap.getUsed())
                .append(",\"HeapSys\":")
                .append(heap.getCommitted())
                .append(",\"HeapIdle\":")
                .append(heap.getCommitted() - heap.getUsed())
                .append(",\"HeapInuse\":")
                .append(heap.getUsed())
                .append(",\"PauseTotalNs\":")
                .append(TimeUnit.MILLISECONDS.toNanos(pausedMillis))
                .append(",\"NumGC\":")
                .append(collections)
                .append('}');
    }

    private static void raft(StringBuilder out, @Nullable Status status) {
        if (status == null) {
            out.append("null");
            return;
        }
        out.append("{\"id\":\"")
                .append(Member.hex(status.id()))
                .append("\",\"term\":")
                .append(status.hardState().term())
                .append(",\"vote\":\"")
                .append(Member.hex(status.hardState().vote()))
                .append("\",\"commit\":")
                .append(status.hardState().commit())
                .append(",\"lead\":\"")
                .append(Member.hex(status.softState().leader()))
                .append("\",\"raftState\":\"")
                .append(status.softState().role().label())
                .append("\",\"applied\":")
                .append(status.applied())
                .append(",\"progress\":{");
        String separator = "";
        for (Status.Member each : status.members()) {
            out.append(separator)
                    .append('"')
                    .append(Member.hex(each.id()))
                    .append("\":{\"match\":")
                    .append(each.match())
                    .append(",\"next\":")
                    .append(each.next())
                    .append(",\"state\":\"")
                    .append(each.state().label())
                    .append("\"}");
            separator = ",";
        }
        out.append("},\"leadtransferee\":\"")
                .append(Member.hex(status.transferee()))
                .append("\"}");
    }
}
