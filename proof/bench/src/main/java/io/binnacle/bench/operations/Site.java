package io.binnacle.bench.operations;

import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.bench.load.ClosedLoop;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.Certificates;
import io.binnacle.bench.process.MeasuredServer;
import io.binnacle.bench.process.ProcReading;
import io.binnacle.bench.scenario.ServerState;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster of one set of programs, with a filled store and a proxy. Not thread-safe. */
public final class Site implements AutoCloseable {

    static final String SMALL = "/small/";
    static final String LARGE = "/large/";

    private static final long REST_MILLIS = 40;
    private static final int REST_POLLS_MAX = 100;

    private final Programs programs;
    private final Path directory;
    private final List<MeasuredServer> members = new ArrayList<>();
    private @Nullable ProxyProcess proxy;
    private long createdRevision;
    private int partialUpdates;
    boolean requiresLogins;
    /** The tools that have run once, and so are built and have their AOT caches. */
    final Set<String> trained = new HashSet<>();

    /** The directory is this site's alone. */
    public Site(Programs programs, Path directory) {
        this.programs = programs;
        this.directory = directory;
    }

    /** Starts the members, creates and updates each object, and warms the member up with gets. */
    public void start(int size, Shape shape) throws IOException, InterruptedException {
        Directories.delete(directory);
        members.addAll(MeasuredServer.start(
                _ -> List.of(programs.server().toString()),
                IntStream.range(0, size).mapToObj(at -> file("member" + at)).toList(),
                Certificates.flags(certificates())));
        MeasuredServer first = members.getFirst();
        ServerState.call(first, Request.put(SMALL, shape.smallBytes()));
        ServerState.call(first, Request.put(LARGE, shape.largeBytes()));
        ClosedLoop.sweep(first, Request.putObject(shape.prefix(), shape.objectBytes()), shape.keys());
        createdRevision = ServerState.revision(first);
        try (Client client = new Client(this, Route.GRPC)) {
            update(client, shape, 0, 1);
            ClosedLoop.sweep(client.member, Request.get(shape.prefix(), false), shape.keys());
        }
    }

    /** Updates every fifth object, and others each time, so that a compaction leaves holes all over the file. */
    void updateSome(Client client, Shape shape) throws IOException, InterruptedException {
        update(client, shape, partialUpdates++, 5);
    }

    /** In transactions, since etcd reads all later revisions again for each 1,000 that it replays. */
    private static void update(Client client, Shape shape, int first, int stride)
            throws IOException, InterruptedException {
        Request put = Request.putObject(shape.prefix(), shape.objectBytes());
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int key = first; key < shape.keys(); key += stride) {
            txn.addSuccessBuilder().setRequestPut(PutRequest.parseFrom(put.message(key)));
            if (txn.getSuccessCount() < shape.txnOps() && key + stride < shape.keys()) continue;
            client.call(Method.TXN, txn);
            txn.clear();
        }
    }

    public Programs programs() {
        return programs;
    }

    /** Brings the databases into the page cache. Some hosts take pages away while the other sites have their turns. */
    public void cache() throws IOException {
        for (MeasuredServer member : members) {
            try (FileChannel file = FileChannel.open(member.dataDir().resolve("member/snap/db"));
                    Arena arena = Arena.ofConfined()) {
                file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena).load();
            }
        }
    }

    /** Waits until the site's processes rest, for a few seconds at most: a warm-up leaves work for the compilers. */
    public void awaitRest() throws IOException, InterruptedException {
        long before = -1;
        for (int polls = 0; polls < REST_POLLS_MAX && cpuNanos() != before; polls++) {
            before = cpuNanos();
            TimeUnit.MILLISECONDS.sleep(REST_MILLIS);
        }
    }

    /** Of the servers and the tools, without this client's. */
    long cpuNanos() throws IOException {
        long nanos = ProcReading.sum(members).cpuNanos() + ProcReading.endedChildrenCpuNanos();
        return proxy == null
                ? nanos
                : nanos + ProcReading.of(proxy.process().pid()).cpuNanos();
    }

    /** The member that clients call: a follower, if there is one. */
    MeasuredServer entrance() throws IOException, InterruptedException {
        return members.size() == 1 ? members.getFirst() : ServerState.member(members, false);
    }

    Connection connect(Route route, MeasuredServer member) throws IOException {
        return switch (route) {
            case GRPC, HTTP, TOOL -> Connection.to(member.clientPort());
            case TLS, CLUSTER -> Connection.secure(member.securePort(), certificates());
            case PROXY -> Connection.to(proxy(member).port());
        };
    }

    private ProxyProcess proxy(MeasuredServer member) throws IOException {
        if (proxy != null) return proxy;
        ServerCommand command =
                new ServerCommand(programs.name(), "", List.of(programs.server().toString()));
        try {
            proxy = ProxyProcess.start(command, ServerSetup.LOOPBACK + ":" + member.clientPort());
            return proxy;
        } catch (StartFailure failed) {
            throw new IOException(failed);
        }
    }

    /** The revision at which all objects exist, and none has been updated. */
    long createdRevision() {
        return createdRevision;
    }

    Path certificates() {
        return file("tls");
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    @Override
    public void close() throws IOException {
        if (proxy != null) proxy.process().kill();
        members.forEach(MeasuredServer::kill);
        members.forEach(MeasuredServer::close);
        Directories.delete(directory);
    }
}
