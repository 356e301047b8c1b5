package io.binnacle.prove.pressure;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.prove.client.Kv;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;

/**
 * Writes through a proxy that passes calls to three members in turn, one of which hangs. So each put is sent three
 * times at once, and is served if one copy is acknowledged. The copy for the hung member has no deadline, and stays in
 * the proxy. For one thread at a time.
 */
final class HungMemberWriters implements Clients {
    private static final int MEMBERS = 3;

    private final Role.HungMember role;
    private final String prefix;
    private final Runnable hang;
    private final Map<String, ByteString> acknowledged = new LinkedHashMap<>();
    private int puts;

    HungMemberWriters(Role.HungMember role, String prefix, Runnable hang) {
        this.role = role;
        this.prefix = prefix;
        this.hang = hang;
    }

    @Override
    public void run(Group group, GrpcConnection writer, Tally tally) {
        // The proxy must be connected to the member before it hangs.
        for (int put = 0; put < 2 * MEMBERS; put++) tally.count(() -> put(group.connection(0), 1, 1));
        hang.run();
        for (int put = 0; put < role.largePuts(); put++) {
            tally.count(() -> put(group.connection(0), role.largeBytes(), MEMBERS));
        }
        for (int put = 0; put < role.smallPuts(); put++) {
            tally.count(() -> put(group.connection(1), role.smallBytes(), MEMBERS));
        }
    }

    /** Fails once all copies but one have, since that one may be the hung member's. */
    private void put(Connection connection, int valueBytes, int copies) throws IOException, InterruptedException {
        String key = prefix + puts;
        PutRequest put =
                Kv.put(key, "").setValue(Group.value(puts++, valueBytes)).build();
        CompletionService<PutResponse> answers = new ExecutorCompletionService<>(Thread::startVirtualThread);
        for (int copy = 0; copy < copies; copy++) {
            var _ = answers.submit(connection.call("KV/Put", put, PutResponse.getDefaultInstance())::next);
        }
        for (int unanswered = copies - 1; ; unanswered--) {
            try {
                answers.take().get();
                acknowledged.put(key, put.getValue());
                return;
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof IOException why)) throw new IllegalStateException(failed);
                if (unanswered <= 1) throw why;
            }
        }
    }

    @Override
    public void verify(Connection reader) throws IOException, InterruptedException {
        for (var put : acknowledged.entrySet()) reader.requireStored(put.getKey(), put.getValue());
    }
}
