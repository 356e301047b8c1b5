package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Program;
import io.binnacle.command.ProgramStyle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code txn}: reads comparisons, success operations and failure operations, each block terminated by an empty line.
 */
final class TxnCommand {
    private static final int CRASH_EXIT = 2;

    private final Invocation call;
    private final InputLines lines;
    private final Command operations;
    private final Program program;

    private TxnCommand(Invocation call) {
        this.call = call;
        this.lines = new InputLines(call.console().in());
        this.operations = CommandTable.operations();
        this.program = new Program(operations, new ProgramStyle(true, true, "", List.of(), false), "");
    }

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        if (!call.arguments().isEmpty()) throw Exits.badArguments("txn command does not accept argument");
        TxnCommand txn = new TxnCommand(call);
        boolean prompts = call.flags().bool("interactive");
        try (Session session = Session.open(call)) {
            TxnRequest.Builder request = TxnRequest.newBuilder();
            txn.prompt(prompts, "compares:");
            for (String line = txn.line(); line != null; line = txn.line()) {
                request.addCompare(Comparison.parse(line, call.err()));
            }
            txn.prompt(prompts, "success requests (get, put, del):");
            for (String line = txn.line(); line != null; line = txn.line()) request.addSuccess(txn.operation(line));
            txn.prompt(prompts, "failure requests (get, put, del):");
            for (String line = txn.line(); line != null; line = txn.line()) request.addFailure(txn.operation(line));
            session.printer().txn(session.ask(Rpc.txn(), request.build(), Client.FOREVER));
        }
    }

    private void prompt(boolean prompts, String text) {
        if (prompts) call.out().line(text).flush();
    }

    /** The block's next line, trimmed; null at the empty line that ends the block. */
    private @Nullable String line() throws CommandFailure {
        String line = lines.next();
        if (line == null) throw CommandFailure.of(Exits.INVALID_INPUT, "EOF");
        return line.isBlank() ? null : line.strip();
    }

    private RequestOp operation(String line) throws CommandFailure, InterruptedException {
        List<String> words = InputWords.split(line);
        if (words.size() < 2) throw CommandFailure.of(Exits.INVALID_INPUT, "invalid txn compare request: " + line);
        Command command = operations.find(words.getFirst(), List.of("put", "get", "del"));
        if (command == null) throw CommandFailure.of(Exits.INVALID_INPUT, "invalid txn request: " + line);
        Invocation operation;
        try {
            operation = Program.parse(command, words.subList(1, words.size()), call.console());
        } catch (CommandFailure e) {
            call.err().print(program.usage(command) + "\n");
            throw CommandFailure.of(Exits.INVALID_INPUT, "invalid txn request: " + line);
        }
        if (operation.flags().bool("help")) { // etcd prints the help, then deadlocks, and Go aborts it
            call.out().print(program.help(command)).flush();
            call.err()
                    .line("fatal error: all goroutines are asleep - deadlock!")
                    .line("help is not available inside a transaction");
            throw CommandFailure.silent(CRASH_EXIT);
        }
        RequestOp.Builder op = RequestOp.newBuilder();
        switch (command.name()) {
            case "put" -> op.setRequestPut(PutCommand.request(operation));
            case "get" -> op.setRequestRange(GetCommand.request(operation));
            default -> op.setRequestDeleteRange(DelCommand.request(operation));
        }
        return op.build();
    }
}
