package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.base.text.GoDuration;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;

/** {@code defrag}: defragments one member at a time, since each may pause while it works. */
final class DefragCommand {
    private DefragCommand() {}

    static void run(Invocation call) throws CommandFailure {
        Session.Settings settings = Session.Settings.of(call, false);
        long nanos = call.flags().nanos("command-timeout");
        boolean failed = false;
        for (String endpoint : EndpointCommands.endpoints(call, settings)) {
            long began = System.nanoTime();
            try (Client client = EndpointCommands.connect(call, settings, endpoint)) {
                ProgressBar progress = new ProgressBar(call, "defragmenting " + endpoint, 0);
                long bytes = progress.drawn()
                        ? client.unary(Rpc.status(), StatusRequest.getDefaultInstance(), nanos)
                                .getDbSize()
                        : 0;
                progress.show();
                client.unary(Rpc.defragment(), DefragmentRequest.getDefaultInstance(), nanos);
                progress.add(bytes);
                progress.end();
                call.out()
                        .line("Finished defragmenting etcd member[" + endpoint + "]. took "
                                + GoDuration.format(System.nanoTime() - began))
                        .flush();
            } catch (RpcFailure e) {
                call.err()
                        .line("Failed to defragment etcd member[" + endpoint + "]. took "
                                + GoDuration.format(System.nanoTime() - began) + ". (" + e.text() + ")");
                failed = true;
            }
        }
        if (failed) throw CommandFailure.silent(Exits.ERROR);
    }
}
