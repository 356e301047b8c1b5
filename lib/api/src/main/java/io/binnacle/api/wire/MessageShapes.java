package io.binnacle.api.wire;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of every message type, read from the descriptor set that protoc writes at build time. Protobuf's own
 * descriptors hold the same, but building them would take a tenth of a member's start. Immutable once loaded.
 */
final class MessageShapes {
    // The tags and numbers of google/protobuf/descriptor.proto.
    private static final int SET_FILE = 1 << 3 | Wire.BYTES;
    private static final int FILE_PACKAGE = 2 << 3 | Wire.BYTES;
    private static final int FILE_MESSAGE = 4 << 3 | Wire.BYTES;
    private static final int FILE_ENUM = 5 << 3 | Wire.BYTES;
    private static final int FILE_OPTIONS = 8 << 3 | Wire.BYTES;
    private static final int OPTIONS_JAVA_PACKAGE = 1 << 3 | Wire.BYTES;
    private static final int MESSAGE_NAME = 1 << 3 | Wire.BYTES;
    private static final int MESSAGE_FIELD = 2 << 3 | Wire.BYTES;
    private static final int MESSAGE_NESTED = 3 << 3 | Wire.BYTES;
    private static final int MESSAGE_ENUM = 4 << 3 | Wire.BYTES;
    private static final int FIELD_NAME = 1 << 3 | Wire.BYTES;
    private static final int FIELD_NUMBER = 3 << 3;
    private static final int FIELD_LABEL = 4 << 3;
    private static final int FIELD_TYPE = 5 << 3;
    private static final int FIELD_TYPE_NAME = 6 << 3 | Wire.BYTES;
    private static final int FIELD_ONEOF = 9 << 3;
    private static final int FIELD_OPTIONAL = 17 << 3;
    private static final int LABEL_REPEATED = 3;
    private static final int ENUM_NAME_FIELD = 1;
    private static final int ENUM_VALUE_FIELD = 2;
    private static final int VALUE_NAME_FIELD = 1;
    private static final int VALUE_NUMBER_FIELD = 2;

    private static final MessageShapes ALL = new MessageShapes();

    /** The fields of a message type, indexed by number. */
    static final class Shape {
        private @Nullable Field[] fields = new @Nullable Field[0];

        @Nullable
        Field field(int number) {
            return number < fields.length ? fields[number] : null;
        }
    }

    /** The field types that etcd's messages use. */
    enum Type {
        INT64,
        UINT64,
        INT32,
        BOOL,
        STRING,
        MESSAGE,
        BYTES,
        UINT32,
        ENUM
    }

    record Field(
            String name,
            Type type,
            int wireType,
            boolean packable,
            boolean inOneof,
            @Nullable Shape message,
            Map<Integer, String> enumNames) {}

    /** By full name, with a leading dot. A field may name its type before that is read. */
    private final Map<String, Shape> byName = new HashMap<>();

    /** The names of each enum's values, by the enum's full name. */
    private final Map<String, Map<Integer, String>> enumsByName = new HashMap<>();

    /** By the last part of the Java package, since the embedded bundle relocates the rest. */
    private final Map<String, String> packageByJavaPackage = new HashMap<>();

    private MessageShapes() {
        ProtoReader reader;
        try (InputStream set = Check.present(MessageShapes.class.getResourceAsStream("messages.binpb"))) {
            reader = new ProtoReader(Bytes.of(set.readAllBytes()));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        while (reader.next() == SET_FILE) readFile(reader);
    }

    /** The shape of one of etcd's message types, such as {@code etcdserverpb.PutRequest}. */
    static Shape named(String fullName) {
        Shape shape = ALL.byName.get("." + fullName);
        if (shape == null) throw new IllegalArgumentException("not one of etcd's messages: " + fullName);
        return shape;
    }

    /** The shape of a generated top-level message class. */
    static Shape of(Class<?> type) {
        return named(ALL.packageByJavaPackage.get(lastPart(type.getPackageName())) + "." + type.getSimpleName());
    }

    private static String lastPart(String javaPackage) {
        return javaPackage.substring(javaPackage.lastIndexOf('.') + 1);
    }

    // protoc writes fields in the order of their numbers, so names come before what they name.

    private void readFile(ProtoReader reader) {
        int outer = reader.enter();
        String name = "";
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case FILE_PACKAGE -> name = reader.utf8();
                case FILE_MESSAGE -> readMessage(reader, "." + name);
                case FILE_ENUM -> readEnum(reader.bytes(), "." + name);
                case FILE_OPTIONS -> {
                    ProtoReader options = new ProtoReader(reader.bytes());
                    if (options.next() == OPTIONS_JAVA_PACKAGE) {
                        packageByJavaPackage.put(lastPart(options.utf8()), name);
                    }
                }
                default -> reader.skip(tag);
            }
        }
        reader.leave(outer);
    }

    private void readMessage(ProtoReader reader, String scope) {
        int outer = reader.enter();
        Check.that(reader.next() == MESSAGE_NAME, "a message type without a name");
        String name = scope + "." + reader.utf8();
        Shape shape = shape(name);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case MESSAGE_FIELD -> readField(reader, shape);
                case MESSAGE_NESTED -> readMessage(reader, name);
                case MESSAGE_ENUM -> readEnum(reader.bytes(), name);
                default -> reader.skip(tag);
            }
        }
        reader.leave(outer);
    }

    private void readEnum(Bytes type, String scope) {
        Map<Integer, String> names =
                enumNames(scope + "." + ProtoFields.bytes(type, ENUM_NAME_FIELD).toUtf8());
        ProtoFields.each(
                type,
                ENUM_VALUE_FIELD,
                value -> names.put(
                        (int) ProtoFields.number(value, VALUE_NUMBER_FIELD),
                        ProtoFields.bytes(value, VALUE_NAME_FIELD).toUtf8()));
    }

    private void readField(ProtoReader reader, Shape into) {
        int outer = reader.enter();
        String name = "";
        int number = 0;
        int typeNumber = 0;
        String typeName = "";
        boolean repeated = false;
        boolean inOneof = false;
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case FIELD_NAME -> name = reader.utf8();
                case FIELD_NUMBER -> number = (int) reader.varint();
                case FIELD_LABEL -> repeated = reader.varint() == LABEL_REPEATED;
                case FIELD_TYPE -> typeNumber = (int) reader.varint();
                case FIELD_TYPE_NAME -> typeName = reader.utf8();
                case FIELD_ONEOF -> inOneof = reader.varint() >= 0;
                case FIELD_OPTIONAL -> inOneof &= !reader.bool(); // protoc gives an optional field a oneof of its own
                default -> reader.skip(tag);
            }
        }
        reader.leave(outer);
        Type type = type(typeNumber);
        boolean delimited = type == Type.STRING || type == Type.BYTES || type == Type.MESSAGE;
        if (number >= into.fields.length) into.fields = Arrays.copyOf(into.fields, number + 1);
        into.fields[number] = new Field(
                name,
                type,
                delimited ? Wire.BYTES : Wire.VARINT,
                repeated && !delimited,
                inOneof,
                type == Type.MESSAGE ? shape(typeName) : null,
                type == Type.ENUM ? enumNames(typeName) : Map.of());
    }

    private Shape shape(String name) {
        return byName.computeIfAbsent(name, unused -> new Shape());
    }

    private Map<Integer, String> enumNames(String name) {
        return enumsByName.computeIfAbsent(name, unused -> new HashMap<>());
    }

    private static Type type(int number) {
        return switch (number) {
            case 3 -> Type.INT64;
            case 4 -> Type.UINT64;
            case 5 -> Type.INT32;
            case 8 -> Type.BOOL;
            case 9 -> Type.STRING;
            case 11 -> Type.MESSAGE;
            case 12 -> Type.BYTES;
            case 13 -> Type.UINT32;
            case 14 -> Type.ENUM;
            default -> throw new Check.BrokenInvariant("unsupported field type " + number);
        };
    }
}
