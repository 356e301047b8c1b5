package io.binnacle.etcdutl;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;

/** The output formats for results. */
enum OutputFormat {
    SIMPLE,
    FIELDS,
    JSON,
    TABLE,
    PROTOBUF;

    private static final int BAD_FEATURE = 4;

    static OutputFormat of(Invocation call) throws CommandFailure {
        return switch (call.flags().string("write-out")) {
            case "simple" -> SIMPLE;
            case "fields" -> FIELDS;
            case "json" -> JSON;
            case "table" -> TABLE;
            case "protobuf" -> PROTOBUF;
            default -> throw CommandFailure.of(BAD_FEATURE, "unsupported output format");
        };
    }

    static CommandFailure noProtobuf() {
        return CommandFailure.of(BAD_FEATURE, "protobuf not supported as output format");
    }
}
