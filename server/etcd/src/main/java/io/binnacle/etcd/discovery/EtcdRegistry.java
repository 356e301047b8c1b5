package io.binnacle.etcd.discovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.client.Call;
import io.binnacle.client.Channel;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Status;
import io.binnacle.client.etcd.KeyRanges;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A registry backed by an ordinary etcd. */
public final class EtcdRegistry implements Registry {

    private final Channel channel;
    private final long requestNanos;
    private final Map<String, String> metadata;

    private EtcdRegistry(Channel channel, long requestNanos, Map<String, String> metadata) {
        this.channel = channel;
        this.requestNanos = requestNanos;
        this.metadata = metadata;
    }

    /**
     * Connects, and authenticates if a user is given.
     *
     * @param requestNanos request timeout
     * @param user empty for none
     * @throws Unanswered if authentication fails
     */
    public static EtcdRegistry open(ChannelSettings settings, long requestNanos, String user, String password)
            throws Unanswered, InterruptedException {
        EtcdRegistry nobody = new EtcdRegistry(new Channel(settings), requestNanos, Map.of());
        if (user.isEmpty()) return nobody;
        try {
            AuthenticateRequest login = AuthenticateRequest.newBuilder()
                    .setName(user)
                    .setPassword(password)
                    .build();
            String token = nobody.call("Auth/Authenticate", login, AuthenticateResponse.parser())
                    .getToken();
            return new EtcdRegistry(nobody.channel, requestNanos, Map.of("token", token));
        } catch (Unanswered | InterruptedException failed) {
            nobody.close();
            throw failed;
        }
    }

    @Override
    public @Nullable String value(String key) throws Unanswered, InterruptedException {
        RangeResponse response = range(
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
        return response.getKvsCount() == 0
                ? null
                : response.getKvs(0).getValue().toStringUtf8();
    }

    @Override
    public Entries entries(String prefix) throws Unanswered, InterruptedException {
        RangeResponse response =
                range(KeyRanges.under(ByteString.copyFromUtf8(prefix)).build());
        return new Entries(
                response.getKvsList().stream().map(EtcdRegistry::entry).toList(),
                response.getHeader().getRevision());
    }

    private RangeResponse range(RangeRequest request) throws Unanswered, InterruptedException {
        return call("KV/Range", request, RangeResponse.parser());
    }

    @Override
    public void put(String key, String value) throws Unanswered, InterruptedException {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        call("KV/Put", request, PutResponse.parser());
    }

    @Override
    public void follow(String prefix, long from, Predicate<Entry> enough) throws Unanswered, InterruptedException {
        Call call = channel.start("/etcdserverpb.Watch/Watch", metadata, Call.FOREVER);
        try {
            call.send(
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8(prefix))
                                    .setRangeEnd(KeyRanges.prefixEnd(ByteString.copyFromUtf8(prefix)))
                                    .setStartRevision(from))
                            .build()
                            .toByteArray(),
                    false);
            for (byte[] message = call.take(); message != null; message = call.take()) {
                WatchResponse response = parse(message, WatchResponse.parser());
                if (response.getCanceled()) throw new Unanswered(response.getCancelReason());
                for (Event event : response.getEventsList()) {
                    if (enough.test(entry(event.getKv()))) return;
                }
            }
            throw unanswered(call);
        } finally {
            call.cancel();
        }
    }

    private <T> T call(String method, MessageLite request, Parser<T> parser) throws Unanswered, InterruptedException {
        Call call = channel.start("/etcdserverpb." + method, metadata, System.nanoTime() + requestNanos);
        call.send(request.toByteArray(), true);
        byte[] reply = call.take();
        // The status follows the response.
        if (reply == null || call.take() != null) throw unanswered(call);
        Status status = call.status();
        if (status == null || !status.ok()) throw unanswered(call);
        return parse(reply, parser);
    }

    private static Unanswered unanswered(Call call) {
        Status status = call.status();
        return new Unanswered(status == null ? "more than one response" : status.description());
    }

    private static <T> T parse(byte[] message, Parser<T> parser) throws Unanswered {
        try {
            return parser.parseFrom(message);
        } catch (InvalidProtocolBufferException why) {
            throw new Unanswered("malformed response: " + why.getMessage());
        }
    }

    private static Entry entry(KeyValue pair) {
        return new Entry(pair.getKey().toStringUtf8(), pair.getValue().toStringUtf8(), pair.getCreateRevision());
    }

    @Override
    public void close() {
        channel.close();
    }
}
