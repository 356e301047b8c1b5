package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.api.etcdserverpb.DowngradeResponse;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.util.Locale;

/** {@code downgrade}. */
final class DowngradeCommands {
    private DowngradeCommands() {}

    private static String target(Invocation call) throws CommandFailure {
        if (call.arguments().isEmpty()) throw Exits.badArguments("TARGET_VERSION not provided");
        if (call.arguments().size() > 1) throw Exits.badArguments("too many arguments");
        if (call.arguments().getFirst().isEmpty()) throw Exits.badArguments("target version not provided");
        return call.arguments().getFirst();
    }

    /** Each subcommand is named after its action. */
    static void run(Invocation call) throws CommandFailure {
        DowngradeAction action = DowngradeAction.valueOf(call.command().name().toUpperCase(Locale.ROOT));
        String version = action == DowngradeAction.CANCEL ? "" : target(call);
        try (Session session = Session.open(call)) {
            DowngradeRequest request = DowngradeRequest.newBuilder()
                    .setAction(action)
                    .setVersion(version)
                    .build();
            DowngradeResponse reply = session.ask(Rpc.downgrade(), request);
            String done = "Downgrade " + call.command().name() + " success, cluster version " + reply.getVersion();
            session.printer().print(reply, () -> call.out().line(done));
        }
    }
}
