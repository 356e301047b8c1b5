package io.binnacle.bench.scenario;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.base.Bytes;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.List;

/** Values that a server reports about itself. */
final class ServerState {

    private static final int HEADER = 1 << 3 | 2;
    private static final int REVISION = 3 << 3;
    private static final int DB_SIZE = 3 << 3;
    private static final int MEMBER = 2 << 3;
    private static final int LEADER = 4 << 3;
    private static final int TERM = 6 << 3;
    private static final int HASH = 2 << 3;
    private static final long SECONDS_MAX = 600;

    private ServerState() {}

    /** The store's revision, by a linearizable read. */
    static long revision(MeasuredServer server) throws IOException, InterruptedException {
        return ask(server, Request.probe(), true);
    }

    /** The size of the {@code db} file in bytes. */
    static long dbSizeBytes(MeasuredServer server) throws IOException, InterruptedException {
        return ask(server, Request.empty(Method.STATUS), false);
    }

    /** The HashKV of the whole history. */
    static long hash(MeasuredServer server) throws IOException, InterruptedException {
        return hash(server, 0);
    }

    static long hash(MeasuredServer server, long revision) throws IOException, InterruptedException {
        return varint(new ProtoReader(Bytes.of(answer(server, Request.ofNumbers(Method.HASH_KV, revision)))), HASH);
    }

    static long term(MeasuredServer server) throws IOException, InterruptedException {
        return varint(new ProtoReader(Bytes.of(answer(server, Request.empty(Method.STATUS)))), TERM);
    }

    static long memberId(MeasuredServer server) throws IOException, InterruptedException {
        return varint(new ProtoReader(header(new ProtoReader(Bytes.of(answer(server, Request.probe()))))), MEMBER);
    }

    /** Whether the server is its cluster's leader. */
    static boolean leads(MeasuredServer server) throws IOException, InterruptedException {
        byte[] status = answer(server, Request.empty(Method.STATUS));
        return varint(new ProtoReader(Bytes.of(status)), LEADER)
                == varint(new ProtoReader(header(new ProtoReader(Bytes.of(status)))), MEMBER);
    }

    /** Returns the leader or a follower, as requested. */
    static MeasuredServer member(List<MeasuredServer> cluster, boolean leader)
            throws IOException, InterruptedException {
        for (MeasuredServer member : cluster) {
            if (leads(member) == leader) return member;
        }
        throw new IOException("all members are serving, but none reports being the leader");
    }

    private static long ask(MeasuredServer server, Request request, boolean inHeader)
            throws IOException, InterruptedException {
        ProtoReader reader = new ProtoReader(Bytes.of(answer(server, request)));
        return inHeader ? varint(new ProtoReader(header(reader)), REVISION) : varint(reader, DB_SIZE);
    }

    private static byte[] answer(MeasuredServer server, Request request) throws IOException, InterruptedException {
        try (Connection connection = Connection.to(server.clientPort())) {
            return connection.await(request, SECONDS_MAX);
        }
    }

    private static Bytes header(ProtoReader reader) throws IOException {
        for (int tag; (tag = reader.next()) != 0; ) {
            if (tag == HEADER) return reader.bytes();
            reader.skip(tag);
        }
        throw new IOException("an answer without a header");
    }

    private static long varint(ProtoReader reader, int wanted) {
        for (int tag; (tag = reader.next()) != 0; ) {
            if (tag == wanted) return reader.varint();
            reader.skip(tag);
        }
        return 0;
    }
}
