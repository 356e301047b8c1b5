package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.util.function.Consumer;

/** Shows each message and a cancellation to an observer, before the service gets them. */
public record TappedReceiver(CallReceiver service, Consumer<Bytes> messages, Consumer<Status> cancellation)
        implements CallReceiver {

    @Override
    public void message(Bytes message) {
        messages.accept(message);
        service.message(message);
    }

    @Override
    public void halfClose() {
        service.halfClose();
    }

    @Override
    public void cancelled(Status why) {
        cancellation.accept(why);
        service.cancelled(why);
    }

    @Override
    public void writable() {
        service.writable();
    }
}
