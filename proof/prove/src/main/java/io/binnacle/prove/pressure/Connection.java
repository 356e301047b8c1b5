package io.binnacle.prove.pressure;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.prove.client.Kv;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A client's way to a server. It never repeats a call that has begun. Thread-safe. */
sealed interface Connection extends AutoCloseable permits GrpcConnection, JsonConnection {

    /** The responses of one call. Only flow control's window is read ahead. For one thread. */
    interface Responses<T> {
        /** The next one, or null if the call has ended well. */
        @Nullable
        T poll() throws IOException, InterruptedException;

        default T next() throws IOException, InterruptedException {
            T response = poll();
            if (response == null) throw new IOException("the call ended without a response");
            return response;
        }
    }

    /** Starts a method such as {@code KV/Range}, whose responses are like {@code prototype}. */
    <T extends Message> Responses<T> call(String method, Message request, T prototype);

    /** Fails unless the key has this value, which the server has acknowledged. */
    default void requireStored(String key, ByteString value) throws IOException, InterruptedException {
        RangeResponse read = call("KV/Range", Kv.get(key).build(), RangeResponse.getDefaultInstance())
                .next();
        if (read.getKvsCount() != 1 || !read.getKvs(0).getValue().equals(value)) {
            throw new Tally.WrongResponse("the acknowledged value of " + key + " is gone");
        }
    }

    /** Ends all calls. */
    @Override
    void close();

    @SuppressWarnings("unchecked") // a message's parser makes messages of its class
    static <T extends Message> T parse(T prototype, byte[] bytes) throws IOException {
        return (T) prototype.getParserForType().parseFrom(bytes);
    }
}
