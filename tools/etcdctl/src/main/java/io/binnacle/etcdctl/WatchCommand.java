package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Program;
import io.binnacle.io.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code watch}: one watch, or with {@code -i} one for each line of standard input. */
final class WatchCommand {
    private final Invocation call;
    private final Session session;
    private final List<Watcher> watchers = new ArrayList<>();

    private WatchCommand(Invocation call, Session session) {
        this.call = call;
        this.session = session;
    }

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        Map<String, String> environment = call.console().environment();
        String end = environment.getOrDefault(Environment.WATCH_RANGE_END, "");
        if (environment.getOrDefault(Environment.WATCH_KEY, "").isEmpty() && !end.isEmpty()) {
            throw Exits.badArguments(Environment.WATCH_KEY + " is empty but got " + Environment.WATCH_RANGE_END + "="
                    + GoQuote.quote(end));
        }
        if (call.flags().bool("interactive")) {
            try (Session session = Session.open(call)) {
                Signal.endAtOnce();
                new WatchCommand(call, session).converse();
            }
            return;
        }
        WatchWords words = WatchWords.of(call.line(), call.arguments(), environment);
        WatchCreateRequest request = words.request(call);
        try (Session session = Session.open(call);
                Watcher watcher = Watcher.impatient(session.client(), request)) {
            Signal.endAtOnce();
            deliver(watcher, new WatchPrinter(call, session.printer(), words.child()));
            throw CommandFailure.of(Exits.INTERRUPTED, "watch is canceled by the server");
        }
    }

    private static void deliver(Watcher watcher, WatchPrinter printer) throws CommandFailure, InterruptedException {
        try (ReadAhead ahead = ReadAhead.of(watcher)) {
            for (WatchResponse reply = ahead.next(); reply != null; reply = ahead.next()) printer.print(reply);
        } catch (RpcFailure e) {
            if (e.is("context canceled")) {
                return; // canceled locally during shutdown
            }
            printer.print(WatchResponse.newBuilder()
                    .setCanceled(true)
                    .setCancelReason(e.text())
                    .build());
        }
    }

    private void converse() throws CommandFailure, InterruptedException {
        InputLines lines = new InputLines(call.console().in());
        for (String line = lines.next(); line != null; line = lines.next()) handle(line);
        throw CommandFailure.of(Exits.INVALID_INPUT, "error reading watch request line: EOF");
    }

    private void handle(String line) throws CommandFailure, InterruptedException {
        List<String> words = InputWords.split(line);
        if (words.isEmpty()) {
            complain("Invalid command: " + line + " (watch and progress supported)");
            return;
        }
        switch (words.getFirst()) {
            case "watch" -> watch(line, words);
            case "progress" -> {
                for (Watcher watcher : watchers) watcher.askProgress();
            }
            default -> complain("Invalid command " + line + " (only support watch)");
        }
    }

    private void complain(String text) {
        call.err().line(text).flush();
    }

    private void watch(String line, List<String> words) throws CommandFailure, InterruptedException {
        Map<String, String> environment = call.console().environment();
        if (words.size() < 2
                && environment.getOrDefault(Environment.WATCH_KEY, "").isEmpty()) {
            complain("Invalid command " + line + " (command type or key is not provided)");
            return;
        }
        Invocation one;
        try {
            one = Program.parse(call.command(), words.subList(1, words.size()), call.console());
        } catch (CommandFailure e) {
            throw Exits.badArguments(String.valueOf(e.getMessage()));
        }
        WatchWords parts = WatchWords.of(words, one.arguments(), environment);
        WatchCreateRequest request;
        try {
            request = parts.request(one);
        } catch (CommandFailure e) {
            complain("Invalid command " + line + " (" + e.getMessage() + ")");
            return;
        }
        Watcher watcher = Watcher.impatient(session.client(), request);
        try {
            watcher.open();
        } catch (RpcFailure e) {
            // the watch's thread retries and reports the error
        }
        watchers.add(watcher);
        WatchPrinter printer = new WatchPrinter(call, session.printer(), parts.child());
        ClientConfig.thread(() -> follow(watcher, printer)).start();
    }

    /** A watch that fails in the background terminates the program, as it would in the foreground. */
    private void follow(Watcher watcher, WatchPrinter printer) {
        try {
            deliver(watcher, printer);
        } catch (CommandFailure e) {
            if (e.getMessage() != null) complain("Error: " + e.getMessage());
            call.out().flush();
            call.err().flush();
            Interrupts.ended(e.exit());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
