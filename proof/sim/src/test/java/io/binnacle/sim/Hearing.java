package io.binnacle.sim;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Method;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import io.binnacle.sim.world.SimCall.ClientCall;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One stream in a scripted test, with all the responses it received. */
class Hearing<T extends Message> implements Replies {

    final List<T> heard = new ArrayList<>();
    /** How long each message keeps the client busy. */
    long busyNanos;

    private final Parser<T> parser;
    private final ClientCall call;

    @Nullable
    Status end;

    Hearing(Script script, Host host, int client, Method<?, T> method, Metadata headers) {
        this.parser = method.replies();
        call = Check.present(host.call(script.link(client, host), method.path(), headers, Long.MAX_VALUE, this));
    }

    final void send(Message.Builder request) {
        call.send(Bytes.of(request.build().toByteArray()));
    }

    @Override
    public long message(Bytes message) {
        heard.add(Replies.parse(message, parser));
        return busyNanos;
    }

    @Override
    public void ended(Status status) {
        end = status;
    }
}
