package io.binnacle.console.web;

import io.binnacle.console.contract.Contract;
import io.binnacle.console.contract.ContractJson;
import io.binnacle.console.source.Problem;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebExchange;
import java.io.IOException;

/** Answers the requests for one method and path, on any number of threads at once. */
@FunctionalInterface
public interface Route {
    /** Gives one JSON document. */
    @FunctionalInterface
    interface Answer {
        /** A {@link Problem} or {@link Preparing} becomes the status and the document. */
        Record answer(Query query) throws IOException;
    }

    /** Sends JSON to the page that asked. */
    final class Reply {
        private final WebExchange exchange;

        Reply(WebExchange exchange) {
            this.exchange = exchange;
        }

        void send(int status, Record answer) throws IOException {
            exchange.send(Response.of(status, "application/json", ContractJson.of(answer)));
        }

        /** Sends one line of a longer answer at once. Fails when the page no longer listens. */
        public void line(Record line) throws IOException {
            exchange.sendPart(Response.of(200, "application/x-ndjson", ContractJson.of(line) + "\n"));
        }

        /** Reports a problem by the status, or in a last line if the status has been sent. */
        void fail(Problem problem) throws IOException {
            var failure = new Contract.Failure(Log.describe(problem), problem.kind());
            if (exchange.hasBegun()) {
                line(new Contract.SearchFailure(failure));
                return;
            }
            int status = switch (problem.kind()) {
                case INVALID -> 400;
                case SESSION -> 401;
                case FORBIDDEN -> 403;
                case MISSING -> 404;
                case CONFLICT -> 409;
                case GONE -> 410;
                case BUSY -> 429;
                case INTERNAL -> 500;
                case UNSUPPORTED -> 501;
                case UNAVAILABLE, STOPPED -> 503;
            };
            send(status, failure);
        }
    }

    void serve(Query query, Reply reply) throws IOException;

    /** A route that answers at one go. */
    static Route json(Answer answer) {
        return (query, reply) -> reply.send(200, answer.answer(query));
    }
}
