package io.binnacle.console.web;

import java.io.IOException;

/** Answers the requests for one method and path, on any number of threads at once. */
@FunctionalInterface
public interface Route {
    /** Gives one JSON document. */
    @FunctionalInterface
    interface Answer {
        /** A {@link Problem} or {@link Preparing} becomes the status and the document. */
        String answer(Query query) throws IOException;
    }

    /** The way back to the page. */
    interface Reply {
        /** Sends the whole answer. */
        void whole(String json) throws IOException;

        /** Sends one line of a longer answer at once. Fails when the page no longer listens. */
        void line(String json) throws IOException;
    }

    /** Answers a request. */
    void serve(Query query, Reply reply) throws IOException;

    /** A route that answers at one go. */
    static Route json(Answer answer) {
        return (query, reply) -> reply.whole(answer.answer(query));
    }
}
