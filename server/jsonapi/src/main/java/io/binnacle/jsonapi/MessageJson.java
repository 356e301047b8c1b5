package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.base.Bytes;

/** Whole messages as JSON, for those who read logs. Pure functions. */
public final class MessageJson {

    private MessageJson() {}

    /** The message with its fields under their own names; what is not such a message is only named by its length. */
    public static String of(Descriptor type, Bytes message) {
        try {
            var _ = DynamicMessage.parseFrom(type, message.toByteArray()); // what follows takes it for granted
        } catch (InvalidProtocolBufferException other) {
            return message.length() + " bytes that cannot be read";
        }
        JsonOutput out = new JsonOutput(false);
        JsonAnswer json = new JsonAnswer(AnswerShape.of(type), out);
        json.add(message);
        json.end();
        return out.take().toUtf8();
    }
}
