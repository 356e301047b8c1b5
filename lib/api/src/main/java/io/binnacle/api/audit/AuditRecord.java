package io.binnacle.api.audit;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.RawText;
import java.util.ArrayList;
import java.util.List;

/**
 * The fields of a line, or of one step of a transaction. Zeros and empty values are left out. One thread fills a
 * record, and another formats it.
 */
public final class AuditRecord {
    private static final int FIELD_BYTES = 64;

    /** Names and values in turn. */
    private final List<Object> fields = new ArrayList<>(16);

    private long heapBytes;

    public AuditRecord(String op) {
        add("op", op, 0);
    }

    public AuditRecord with(String name, long number) {
        return number == 0 ? this : add(name, number, 0);
    }

    public AuditRecord with(String name, boolean flag) {
        return flag ? add(name, true, 0) : this;
    }

    public AuditRecord with(String name, Bytes whole) {
        if (whole.isEmpty()) return this;
        AuditText text = AuditText.of(whole);
        return add(name, text, text.bytes().length());
    }

    public AuditRecord with(String name, String text) {
        return text.isEmpty() ? this : add(name, text, text.length());
    }

    /** Adds records or {@link AuditText}s. */
    public AuditRecord with(String name, List<?> items) {
        long bytes = 0;
        for (Object item : items) {
            bytes += item instanceof AuditRecord step
                    ? step.heapBytes
                    : FIELD_BYTES + ((AuditText) item).bytes().length();
        }
        return items.isEmpty() ? this : add(name, List.copyOf(items), bytes);
    }

    /** Adds the id of a member, a cluster or a lease, in hexadecimal. */
    public AuditRecord withId(String name, long id) {
        return id == 0 ? this : with(name, Long.toHexString(id));
    }

    private AuditRecord add(String name, Object value, long bytes) {
        fields.add(name);
        fields.add(value);
        heapBytes += FIELD_BYTES + bytes;
        return this;
    }

    /** About how much memory it holds. */
    public long heapBytes() {
        return heapBytes;
    }

    /** Writes the fields into an open object. */
    public JsonWriter write(JsonWriter json) {
        for (int at = 0; at < fields.size(); at += 2) write(json.name((String) fields.get(at)), fields.get(at + 1));
        return json;
    }

    private static void write(JsonWriter json, Object value) {
        switch (value) {
            case String text -> json.value(AuditText.of(Bytes.of(RawText.bytes(text))));
            case AuditRecord step -> step.write(json.open('{')).close('}');
            case List<?> items -> {
                json.open('[');
                for (Object item : items) write(json, item);
                json.close(']');
            }
            default -> json.value(value);
        }
    }
}
