package io.binnacle.etcd.log;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.etcd.flags.ConfigError;
import java.util.Map;

/**
 * Log rotation settings from {@code --log-rotation-config-json}.
 *
 * @param bytesMax maximum file size; the file is rotated before a line would exceed it
 * @param daysMax days to keep rotated files; 0 for no limit
 * @param backupsMax number of rotated files to keep; 0 for all
 * @param localTime whether rotated file names use local time instead of UTC
 * @param compress whether rotated files are compressed
 */
public record LogRotation(long bytesMax, int daysMax, int backupsMax, boolean localTime, boolean compress) {

    /** The flag's default value. */
    public static final String DEFAULT_JSON =
            "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false, \"compress\": false}";

    private static final int MEGABYTES_DEFAULT = 100;

    /** Parses the flag's value. Unknown keys are ignored, as in etcd. */
    public static LogRotation of(String json) throws ConfigError {
        Json object = read(json);
        if (object.kind() != Json.Kind.OBJECT && object.kind() != Json.Kind.NULL) {
            throw new ConfigError("invalid log rotation config: json: cannot unmarshal " + kind(object)
                    + " into Go value of type embed.logRotationConfig");
        }
        int megabytes = number(object, "maxsize");
        return new LogRotation(
                (megabytes == 0 ? MEGABYTES_DEFAULT : (long) megabytes) << 20,
                number(object, "maxage"),
                number(object, "maxbackups"),
                bool(object, "localtime"),
                bool(object, "compress"));
    }

    private static Json read(String json) throws ConfigError {
        try {
            return Json.parse(Bytes.utf8(json));
        } catch (BadJson wrong) {
            throw new ConfigError("improperly formatted log rotation config: " + wrong.text());
        }
    }

    private static int number(Json object, String key) throws ConfigError {
        Json value = find(object, key);
        if (value.kind() == Json.Kind.ABSENT || value.kind() == Json.Kind.NULL) return 0;
        Long whole = value.whole();
        if (whole != null && whole == whole.intValue()) return whole.intValue();
        throw wrongType(value, key, "int");
    }

    private static boolean bool(Json object, String key) throws ConfigError {
        Json value = find(object, key);
        return switch (value.kind()) {
            case ABSENT, NULL -> false;
            case BOOLEAN -> value.isTrue();
            default -> throw wrongType(value, key, "bool");
        };
    }

    /** Keys are case-insensitive; the last match wins. */
    private static Json find(Json object, String key) {
        Json found = object.get(key);
        for (Map.Entry<String, Json> each : object.fields().entrySet()) {
            if (each.getKey().equalsIgnoreCase(key)) found = each.getValue();
        }
        return found;
    }

    private static ConfigError wrongType(Json value, String key, String type) {
        String shown = kind(value) + (value.kind() == Json.Kind.NUMBER && type.equals("int") ? " " + value.text() : "");
        return new ConfigError("invalid log rotation config: json: cannot unmarshal " + shown
                + " into Go struct field logRotationConfig." + key + " of type " + type);
    }

    private static String kind(Json value) {
        return switch (value.kind()) {
            case ARRAY -> "array";
            case BOOLEAN -> "bool";
            case NUMBER -> "number";
            case STRING -> "string";
            default -> "object";
        };
    }
}
