package io.binnacle.jsonapi;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.base.Bytes;

/** Formats whole messages as JSON for logging. Pure functions. */
public final class MessageJson {

    private MessageJson() {}

    /** Formats a message with its declared field names. If it cannot be parsed, only its length is shown. */
    public static String of(Descriptor type, Bytes message) {
        try {
            var unused =
                    DynamicMessage.parseFrom(type, message.toByteArray()); // the code below assumes a valid message
        } catch (InvalidProtocolBufferException other) {
            return message.length() + " unparsable bytes";
        }
        JsonOutput out = new JsonOutput(false);
        JsonAnswer json = new JsonAnswer(AnswerShape.of(type), out);
        json.add(message);
        json.end();
        return out.take().toUtf8();
    }
}
