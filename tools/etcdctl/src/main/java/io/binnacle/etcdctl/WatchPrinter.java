package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prints watch responses and runs the child command for each event. */
record WatchPrinter(Invocation call, Printer printer, List<String> child) {
    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";

    private static final WatchResponse REFUSED = WatchResponse.newBuilder()
            .setHeader(ResponseHeader.getDefaultInstance())
            .setCanceled(true)
            .build();

    /** Prints one response; watches that share the output take turns. */
    void print(WatchResponse reply) throws CommandFailure, InterruptedException {
        synchronized (printer) {
            boolean refused = reply.getCanceled() && reply.getCompactRevision() == 0;
            if (reply.getCanceled()) {
                call.err()
                        .line("watch was canceled (" + (refused ? reason(reply) : COMPACTED) + ")")
                        .flush();
            } else if (reply.getEventsCount() == 0) {
                call.out().line("progress notify: " + reply.getHeader().getRevision());
            }
            // A watch that was never created has no header, because Go's client synthesizes that response.
            form(refused ? REFUSED : reply);
            call.out().flush();
            for (Event event : child.isEmpty() ? List.<Event>of() : reply.getEventsList()) {
                run(event, reply.getHeader().getRevision());
            }
        }
    }

    private static String reason(WatchResponse reply) {
        String reason = reply.getCancelReason();
        return reason.isEmpty() ? "etcdserver: mvcc: required revision is a future revision" : reason;
    }

    private void form(WatchResponse reply) throws CommandFailure {
        switch (printer.form()) {
            case SIMPLE -> reply.getEventsList().forEach(this::simple);
            case FIELDS -> {
                printer.header(reply.getHeader());
                for (Event event : reply.getEventsList()) {
                    printer.field("Type", event.getType());
                    if (event.hasPrevKv()) printer.pair("Prev", event.getPrevKv());
                    printer.pair("", event.getKv());
                }
            }
            case JSON -> JsonForm.printWatch(reply, printer.out());
            case PROTOBUF ->
                printer.protobuf(reply.toBuilder()
                        .clearWatchId()
                        .clearCancelReason()
                        .clearFragment()
                        .build());
            case TABLE -> throw printer.form().unsupported();
        }
    }

    private void simple(Event event) {
        call.out().line(event.getType().name());
        if (event.hasPrevKv()) printer.simplePair(event.getPrevKv());
        printer.simplePair(event.getKv());
    }

    private void run(Event event, long revision) throws CommandFailure, InterruptedException {
        Map<String, String> environment = new HashMap<>(call.console().environment());
        environment.put("ETCD_WATCH_REVISION", Long.toString(revision));
        environment.put("ETCD_WATCH_EVENT_TYPE", "\"" + event.getType() + "\"");
        environment.put("ETCD_WATCH_KEY", GoQuote.quote(event.getKv().getKey().toByteArray()));
        environment.put(
                "ETCD_WATCH_VALUE", GoQuote.quote(event.getKv().getValue().toByteArray()));
        ChildCommand run = ChildCommand.run(child, environment, call.console());
        if (run.exit() != 0) {
            call.err().line("command " + GoQuote.list(child) + " error (" + run.error() + ")");
            throw CommandFailure.silent(Exits.ERROR);
        }
    }
}
