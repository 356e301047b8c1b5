package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;

/** {@code compaction}. */
final class CompactionCommand {
    private CompactionCommand() {}

    static void run(Invocation call) throws CommandFailure {
        if (call.arguments().size() != 1) throw Exits.badArguments("compaction command needs 1 argument");
        long revision;
        try {
            revision = GoNumbers.parseInt(call.arguments().getFirst(), 10);
        } catch (GoNumbers.Malformed e) {
            throw Exits.error(String.valueOf(e.getMessage()));
        }
        try (Session session = Session.open(call)) {
            CompactionRequest request = CompactionRequest.newBuilder()
                    .setRevision(revision)
                    .setPhysical(call.flags().bool("physical"))
                    .build();
            session.ask(Rpc.compact(), request, call.flags().nanos("command-timeout"));
            call.out().line("compacted revision " + revision);
        }
    }
}
