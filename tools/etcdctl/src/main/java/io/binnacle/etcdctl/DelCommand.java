package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import java.util.List;

/** {@code del}. */
final class DelCommand {
    private static final long GRACE_MILLIS = 2_000;

    private DelCommand() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        DeleteRangeRequest request = request(call);
        try (Session session = Session.open(call)) {
            session.printer().delete(session.ask(Rpc.delete(), request));
        }
    }

    /** Builds the request from the command line. Pauses for two seconds if the range may be unintended. */
    static DeleteRangeRequest request(Invocation call) throws CommandFailure, InterruptedException {
        List<String> arguments = call.arguments();
        FlagValues flags = call.flags();
        if (arguments.isEmpty() || arguments.size() > 2) {
            throw Exits.badArguments("del command needs one argument as key and an optional argument as range_end");
        }
        GetCommand.checkOneKindOfRange(flags);
        DeleteRangeRequest.Builder request = DeleteRangeRequest.newBuilder()
                .setKey(GetCommand.key(call))
                .setRangeEnd(GetCommand.rangeEnd(call))
                .setPrevKv(flags.bool("prev-kv"));
        if (arguments.size() > 1 && !flags.bool("range")) {
            call.err()
                    .line("Warning: Keys between " + GoQuote.quote(arguments.get(0)) + " and "
                            + GoQuote.quote(arguments.get(1))
                            + " will be deleted. Please interrupt the command within next 2 seconds to cancel."
                            + " You can provide `--range` flag to avoid the delay.")
                    .flush();
            Thread.sleep(GRACE_MILLIS);
        }
        return request.build();
    }
}
