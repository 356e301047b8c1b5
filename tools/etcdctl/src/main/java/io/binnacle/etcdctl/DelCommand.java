package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.etcd.KeyRanges;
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
        long nanos = call.flags().nanos("command-timeout");
        try (Session session = Session.open(call)) {
            session.printer().delete(session.ask(Rpc.delete(), request, nanos));
        }
    }

    /** Builds the request from the command line. Pauses for two seconds if the range may be unintended. */
    static DeleteRangeRequest request(Invocation call) throws CommandFailure, InterruptedException {
        List<String> arguments = call.arguments();
        FlagValues flags = call.flags();
        if (arguments.isEmpty() || arguments.size() > 2) {
            throw Exits.badArguments("del command needs one argument as key and an optional argument as range_end");
        }
        boolean prefix = flags.bool("prefix");
        boolean fromKey = flags.bool("from-key");
        if (prefix && fromKey) {
            throw Exits.badArguments("`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }
        ByteString key = KeyRanges.bytes(arguments.getFirst());
        boolean whole = key.isEmpty() && (prefix || fromKey);
        DeleteRangeRequest.Builder request = DeleteRangeRequest.newBuilder()
                .setKey(whole ? KeyRanges.ZERO : key)
                .setPrevKv(flags.bool("prev-kv"));
        if (arguments.size() > 1) {
            if (prefix || fromKey) {
                throw Exits.badArguments(
                        "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
            }
            request.setRangeEnd(KeyRanges.bytes(arguments.get(1)));
            if (!flags.bool("range")) {
                call.err()
                        .line("Warning: Keys between " + GoQuote.quote(arguments.get(0)) + " and "
                                + GoQuote.quote(arguments.get(1))
                                + " will be deleted. Please interrupt the command within next 2 seconds to cancel."
                                + " You can provide `--range` flag to avoid the delay.")
                        .flush();
                Thread.sleep(GRACE_MILLIS);
            }
        }
        if (prefix) {
            request.setRangeEnd(whole ? KeyRanges.ZERO : KeyRanges.prefixEnd(key));
        } else if (fromKey) {
            request.setRangeEnd(KeyRanges.ZERO);
        }
        return request.build();
    }
}
