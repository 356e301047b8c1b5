package io.binnacle.etcd.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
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
public record DebugVars(LocalMember member, List<String> commandLine) implements HttpHandler {

    @Override
    public void handle(HttpExchange exchange) {
        member.raft()
                .status(status -> exchange.loop().execute(() -> {
                    exchange.start(200, Metadata.of("Content-Type", "application/json; charset=utf-8"));
                    exchange.write(Bytes.utf8(page(status)));
                    exchange.end();
                }));
    }

    /** Go prints one variable a line. */
    private String page(@Nullable Status status) {
        return """
            {
            "cmdline": %s,
            "file_descriptor_limit": %s,
            "memstats": %s,
            "raft.status": %s
            }
            """.formatted(
                JsonObject.array(commandLine), fileDescriptorLimit(), memory(), status == null ? "null" : raft(status));
    }

    private static long fileDescriptorLimit() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
    }

    private static JsonObject memory() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        MemoryUsage other = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        long collections = 0;
        long pausedMillis = 0;
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            collections += Math.max(0, collector.getCollectionCount());
            pausedMillis += Math.max(0, collector.getCollectionTime());
        }
        return new JsonObject()
                .put("Alloc", heap.getUsed())
                .put("Sys", heap.getCommitted() + other.getCommitted())
                .put("HeapAlloc", heap.getUsed())
                .put("HeapSys", heap.getCommitted())
                .put("HeapIdle", heap.getCommitted() - heap.getUsed())
                .put("HeapInuse", heap.getUsed())
                .put("PauseTotalNs", TimeUnit.MILLISECONDS.toNanos(pausedMillis))
                .put("NumGC", collections);
    }

    private static JsonObject raft(Status status) {
        JsonObject progress = new JsonObject();
        for (Status.Member each : status.members()) {
            progress.put(
                    Member.hex(each.id()),
                    new JsonObject()
                            .put("match", each.match())
                            .put("next", each.next())
                            .put("state", each.state().label()));
        }
        return new JsonObject()
                .put("id", Member.hex(status.id()))
                .put("term", status.hardState().term())
                .put("vote", Member.hex(status.hardState().vote()))
                .put("commit", status.hardState().commit())
                .put("lead", Member.hex(status.softState().leader()))
                .put("raftState", status.softState().role().label())
                .put("applied", status.applied())
                .put("progress", progress)
                .put("leadtransferee", Member.hex(status.transferee()));
    }
}
