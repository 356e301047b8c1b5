package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Metadata;

/** Handles a peer's response to a post: 204 or an error message. Confined to the link's event loop. */
final class PostAnswer implements HttpClientReceiver {

    private static final int TEXT_LENGTH_MAX = 1024;

    private final PeerLink link;
    private final HttpTarget target;
    private final String path;
    private final Outcome outcome;
    private int status;
    private Metadata headers = Metadata.EMPTY;
    private String text = "";

    /** Receives the outcome of the post. */
    interface Outcome {
        /** The peer accepted the post. */
        void taken();

        /** The post failed or its outcome is unknown. */
        void failed(String why);
    }

    PostAnswer(PeerLink link, HttpTarget target, String path, Outcome outcome) {
        this.link = link;
        this.target = target;
        this.path = path;
        this.outcome = outcome;
    }

    @Override
    public void head(int code, Metadata fields) {
        status = code;
        headers = fields;
    }

    @Override
    public void chunk(Bytes bytes) {
        if (text.length() < TEXT_LENGTH_MAX) text += bytes.toUtf8();
    }

    @Override
    public void end() {
        if (status == 204) {
            outcome.taken();
        } else {
            outcome.failed(link.refusal(target, path, status, headers, text.strip()));
        }
    }

    @Override
    public void failed(String why) {
        outcome.failed(why);
    }
}
