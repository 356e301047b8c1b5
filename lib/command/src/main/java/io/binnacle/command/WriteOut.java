package io.binnacle.command;

import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The output formats of etcdctl and etcdutl. */
public enum WriteOut {
    SIMPLE,
    FIELDS,
    JSON,
    TABLE,
    PROTOBUF;

    public static final Flag FLAG = Flag.of(
                    FlagType.STRING,
                    "write-out",
                    "simple",
                    "set the output format (fields, json, protobuf, simple, table)")
            .letter('w')
            .offering("fields", "json", "protobuf", "simple", "table");

    private static final int BAD_FEATURE_EXIT = 4;

    /** The format that {@link #FLAG} names. */
    public static WriteOut of(Invocation call) throws CommandFailure {
        for (WriteOut format : values()) {
            if (format.word().equals(call.flags().string(FLAG.name()))) return format;
        }
        throw CommandFailure.of(BAD_FEATURE_EXIT, "unsupported output format");
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The failure of a command that lacks this format. */
    public CommandFailure unsupported() {
        return CommandFailure.of(BAD_FEATURE_EXIT, word() + " not supported as output format");
    }

    /** Prints a result that has no protobuf form. Its rows serve both the simple format and the table. */
    public void print(Output out, String[] columns, List<String[]> rows, Supplier<?> json, Runnable fields)
            throws CommandFailure {
        switch (this) {
            case SIMPLE -> rows.forEach(row -> out.line(String.join(", ", row)));
            case TABLE -> {
                TextTable table = new TextTable(columns);
                rows.forEach(table::row);
                out.print(table.text());
            }
            case JSON -> out.line(json.get().toString());
            case FIELDS -> fields.run();
            case PROTOBUF -> throw unsupported();
        }
    }
}
