package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.util.List;

/** {@code put}. */
final class PutCommand {
    private PutCommand() {}

    static void run(Invocation call) throws CommandFailure {
        PutRequest request = request(call);
        try (Session session = Session.open(call)) {
            session.printer().put(session.ask(Rpc.put(), request));
        }
    }

    /** Builds the request from the command line. A missing value is read from standard input. */
    static PutRequest request(Invocation call) throws CommandFailure {
        List<String> arguments = call.arguments();
        FlagValues flags = call.flags();
        if (arguments.isEmpty()) throw noValue();
        boolean keepValue = flags.bool("ignore-value");
        if (keepValue && arguments.size() > 1) {
            throw Exits.badArguments("put command needs only 1 argument when 'ignore-value' is set");
        }
        PutRequest.Builder request = PutRequest.newBuilder()
                .setKey(KeyRanges.bytes(arguments.getFirst()))
                .setIgnoreValue(keepValue);
        if (!keepValue) request.setValue(arguments.size() > 1 ? KeyRanges.bytes(arguments.get(1)) : input(call));
        try {
            request.setLease(GoNumbers.parseInt(flags.string("lease"), 16));
        } catch (GoNumbers.Malformed e) {
            throw Exits.badArguments("bad lease ID (" + e.getMessage() + "), expecting ID in Hex");
        }
        return request.setPrevKv(flags.bool("prev-kv"))
                .setIgnoreLease(flags.bool("ignore-lease"))
                .build();
    }

    private static ByteString input(Invocation call) throws CommandFailure {
        try {
            // one EOF is enough, even on a terminal
            ByteString value = ByteString.copyFrom(call.console().in().readAllBytes());
            if (value.isEmpty()) throw noValue();
            return value;
        } catch (IOException e) {
            throw noValue();
        }
    }

    private static CommandFailure noValue() {
        return Exits.badArguments("put command needs 1 argument and input from stdin or 2 arguments");
    }
}
