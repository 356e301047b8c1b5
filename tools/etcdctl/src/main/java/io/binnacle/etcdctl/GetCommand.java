package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeRequest.SortOrder;
import io.binnacle.api.etcdserverpb.RangeRequest.SortTarget;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RangeStreamResponse;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.WriteOut;
import java.util.List;
import java.util.Locale;

/** {@code get}. */
final class GetCommand {
    private GetCommand() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        RangeRequest request = request(call);
        FlagValues flags = call.flags();
        try (Session session = Session.open(call)) {
            RangeResponse reply = flags.bool("stream")
                    ? streamed(session, request, session.nanos())
                    : session.ask(Rpc.range(), request);
            Printer printer = session.printer();
            if (flags.bool("count-only") && printer.form() != WriteOut.FIELDS) {
                throw Exits.badArguments("--count-only is only for `--write-out=fields`");
            }
            if (flags.bool("print-value-only")) {
                if (printer.form() != WriteOut.SIMPLE) {
                    throw Exits.badArguments("print-value-only is only for `--write-out=simple`");
                }
                reply.getKvsList().forEach(pair -> printer.raw(pair.getValue()));
                return;
            }
            printer.range(reply);
        }
    }

    private static RangeResponse streamed(Session session, RangeRequest request, long nanos)
            throws CommandFailure, InterruptedException {
        RangeResponse.Builder whole = RangeResponse.newBuilder();
        try (Client.Stream<RangeRequest, RangeStreamResponse> stream =
                session.client().stream(Rpc.rangeStream(), false, nanos, nanos)) {
            stream.send(request);
            stream.halfClose();
            for (RangeStreamResponse part = stream.next(); part != null; part = stream.next()) {
                whole.mergeFrom(part.getRangeResponse());
            }
            return whole.build();
        } catch (RpcFailure e) {
            throw e.exit(Exits.ERROR);
        }
    }

    /** Builds the request from the command line, validating in etcd's order. Also used by transactions. */
    static RangeRequest request(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        List<String> arguments = call.arguments();
        if (arguments.isEmpty()) {
            throw Exits.badArguments("get command needs one argument as key and an optional argument as range_end");
        }
        checkOneKindOfRange(flags);
        if (flags.bool("keys-only") && flags.bool("count-only")) {
            throw Exits.badArguments("`--keys-only` and `--count-only` cannot be set at the same time, choose one");
        }
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setSerializable(serializable(flags.string("consistency"), flags.string("consistency")));
        request.setKey(key(call)).setRangeEnd(rangeEnd(call));
        request.setLimit(flags.number("limit")).setRevision(Math.max(0, flags.number("rev")));
        sort(flags, request);
        request.setKeysOnly(flags.bool("keys-only")).setCountOnly(flags.bool("count-only"));
        bounds(flags, request);
        return request.build();
    }

    /** Whether the consistency flag allows stale reads. */
    static boolean serializable(String value, String shown) throws CommandFailure {
        return switch (value) {
            case "s" -> true;
            case "l" -> false;
            default -> throw Exits.badFeature("unknown consistency flag " + GoQuote.quote(shown));
        };
    }

    static void checkOneKindOfRange(FlagValues flags) throws CommandFailure {
        if (flags.bool("prefix") && flags.bool("from-key")) {
            throw Exits.badArguments("`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }
    }

    /** The first key that {@code get} or {@code del} names. An empty prefix or lower bound means all keys. */
    static ByteString key(Invocation call) {
        ByteString key = KeyRanges.bytes(call.arguments().getFirst());
        return key.isEmpty() && (call.flags().bool("prefix") || call.flags().bool("from-key")) ? KeyRanges.ZERO : key;
    }

    static ByteString rangeEnd(Invocation call) throws CommandFailure {
        List<String> arguments = call.arguments();
        boolean fromKey = call.flags().bool("from-key");
        if (!fromKey && !call.flags().bool("prefix")) {
            return arguments.size() > 1 ? KeyRanges.bytes(arguments.get(1)) : ByteString.EMPTY;
        }
        if (arguments.size() > 1) {
            throw Exits.badArguments(
                    "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
        }
        return fromKey ? KeyRanges.ZERO : KeyRanges.prefixEnd(KeyRanges.bytes(arguments.getFirst()));
    }

    private static void sort(FlagValues flags, RangeRequest.Builder request) throws CommandFailure {
        SortOrder order = switch (flags.string("order").toUpperCase(Locale.ROOT)) {
            case "" -> SortOrder.NONE;
            case "ASCEND" -> SortOrder.ASCEND;
            case "DESCEND" -> SortOrder.DESCEND;
            default -> throw Exits.badFeature("bad sort order " + flags.string("order"));
        };
        SortTarget target = switch (flags.string("sort-by").toUpperCase(Locale.ROOT)) {
            case "", "KEY" -> SortTarget.KEY;
            case "CREATE" -> SortTarget.CREATE;
            case "MODIFY" -> SortTarget.MOD;
            case "VALUE" -> SortTarget.VALUE;
            case "VERSION" -> SortTarget.VERSION;
            default -> throw Exits.badFeature("bad sort target " + flags.string("sort-by"));
        };
        boolean natural = target == SortTarget.KEY && order == SortOrder.ASCEND;
        request.setSortTarget(target).setSortOrder(natural ? SortOrder.NONE : order);
    }

    private static void bounds(FlagValues flags, RangeRequest.Builder request) throws CommandFailure {
        long minCreate = flags.number("min-create-rev");
        long maxCreate = flags.number("max-create-rev");
        if (maxCreate > 0 && minCreate > maxCreate) {
            throw Exits.badFeature("getMinCreateRev(=" + minCreate + ") > getMaxCreateRev(=" + maxCreate + ")");
        }
        long minMod = flags.number("min-mod-rev");
        long maxMod = flags.number("max-mod-rev");
        if (maxMod > 0 && minMod > maxMod) {
            throw Exits.badFeature("getMinModRev(=" + minMod + ") > getMaxModRev(=" + maxMod + ")");
        }
        request.setMinCreateRevision(Math.max(0, minCreate))
                .setMaxCreateRevision(Math.max(0, maxCreate))
                .setMinModRevision(Math.max(0, minMod))
                .setMaxModRevision(Math.max(0, maxMod));
    }
}
