package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.sim.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Draws every field of a request from its descriptor. Each seed sets some fields often and others never. A field's type
 * and name choose its value, which is close to what the cluster holds, so that the state refuses some requests.
 */
public final class Requests {

    public static final List<String> PASSWORDS = List.of("p0", "p1", "");

    static final List<String> USERS = List.of("guest", "ann", "bob");
    static final List<String> ROLES = List.of("r0", "r1", "r2");

    /** Hardly any request lacks these. */
    private static final Set<String> NEEDED = Set.of("key", "value", "name", "user", "role", "password", "perm");

    private static final List<Integer> PERCENTS = List.of(0, 3, 3, 15, 15, 50);
    private static final int NESTING_MAX = 2;
    private static final int VALUE_BYTES_MAX = 12_000;

    /** Slightly above the limit on operations per transaction. */
    private static final int MANY_MAX = 132;

    private final World world;
    private final Records records;
    private final Keys keys;
    private final SplittableRandom random;
    private final Map<FieldDescriptor, Integer> percents = new HashMap<>();
    private final int manyEvery;
    private int values;

    /** The keys of one request are mostly neighbours of the key at this place. */
    private int place;

    private boolean onlyReads;

    Requests(World world, Records records) {
        this.world = world;
        this.records = records;
        this.keys = new Keys(world.stream("keys"));
        this.random = world.stream("requests");
        this.manyEvery = 16 << random.nextInt(6);
    }

    /** Draws the fields that the builder lacks. */
    <B extends Message.Builder> B draw(B request) {
        place = keys.place(random);
        onlyReads = random.nextInt(5) == 0;
        fill(request, 0);
        return request;
    }

    /** Draws a transaction. A few put many adjacent keys, which random operations would not do without a duplicate. */
    TxnRequest txn() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        if (!oneIn(manyEvery)) return draw(txn).build();
        long lease = random.nextInt(3) == 0 ? records.someLease(random) : 0;
        place = keys.place(random);
        for (int left = Math.min(keys.count(), 1 + random.nextInt(MANY_MAX)); left > 0; left--) {
            var put = txn.addSuccessBuilder().getRequestPutBuilder();
            put.setKey(keys.at(place++)).setValue(value(1)).setLease(lease);
        }
        return txn.build();
    }

    private Message fill(Message.Builder message, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.isRepeated()) {
                for (int left = random.nextInt(field.getJavaType() == FieldDescriptor.JavaType.ENUM ? 2 : 4);
                        left > 0;
                        left--) message.addRepeatedField(field, value(message, field, depth));
            } else if (field.getContainingOneof() == null && sets(field) && !message.hasField(field)) {
                message.setField(field, value(message, field, depth));
            }
        }
        for (OneofDescriptor oneof : message.getDescriptorForType().getOneofs()) {
            if (oneIn(400)) continue;
            boolean op = message instanceof RequestOp.Builder;
            // the first kind of operation is a read, and the last a transaction
            int kinds = op && onlyReads ? 1 : oneof.getFieldCount() - (op && depth > 2 * NESTING_MAX ? 1 : 0);
            int kind = op && !onlyReads && random.nextBoolean() ? 1 : random.nextInt(kinds);
            message.setField(oneof.getField(kind), value(message, oneof.getField(kind), depth));
            if (message instanceof Compare.Builder compare && !oneIn(10)) compare.setTargetValue(kind);
        }
        if (message instanceof PutRequest.Builder put && !oneIn(20)) {
            if (put.getIgnoreValue()) put.clearValue();
            if (put.getIgnoreLease()) put.clearLease();
        }
        return message.build();
    }

    private boolean sets(FieldDescriptor field) {
        return random.nextInt(1000) < 10 * percents.computeIfAbsent(field, this::percent) - 2;
    }

    private int percent(FieldDescriptor field) {
        if (NEEDED.contains(field.getName())) return 100;
        int percent = pick(PERCENTS, world.stream(field.getFullName()));
        return switch (field.getName()) {
            case "ignore_value", "ignore_lease" -> percent / 3; // these refuse a whole transaction
            case "range_end" -> field.getFullName().contains("Delete") ? percent / 2 : percent + 30;
            case "permType", "result", "start_revision", "lease" -> percent + 20;
            case "ID", "action", "alarm" -> percent + 50;
            default -> percent;
        };
    }

    private Object value(Message.Builder message, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> true;
            case ENUM -> pick(field.getEnumType().getValues(), random);
            case MESSAGE -> fill(message.newBuilderForField(field), depth + 1);
            case BYTE_STRING, STRING, LONG -> named(message, field.getName());
            case INT, FLOAT, DOUBLE -> throw new IllegalStateException("nothing to draw for " + field.getFullName());
        };
    }

    private Object named(Message.Builder message, String field) {
        String type = message.getDescriptorForType().getName();
        boolean ofRights = type.contains("Permission");
        return switch (field.endsWith("_revision") ? "revision" : field) {
            case "key" -> {
                if (oneIn(12)) place = keys.place(random);
                if (ofRights) place = random.nextInt(random.nextBoolean() ? 2 : 8); // so that permissions meet
                yield keys.at(type.equals("PutRequest") ? place++ : Math.max(0, place - random.nextInt(2)));
            }
            case "range_end" -> keys.end(place, ofRights ? 2 : 4, random);
            case "value" -> value(oneIn(60) ? VALUE_BYTES_MAX : 120);
            case "revision" -> oneIn(40) ? -1 : revision();
            case "lease" -> records.someLease(random);
            case "limit", "version", "watch_id" -> random.nextLong(type.startsWith("Watch") ? 0 : -1, 7);
            case "ID" -> Records.NOBODYS_ID;
            case "peerURLs" -> oneIn(8) ? "no URL" : "http://10.0.0." + random.nextInt(8) + ":2380";
            case "password" -> oneIn(3) ? pick(PASSWORDS, random) : PASSWORDS.getFirst();
            case "hashedPassword" -> "aGFzaA==";
            case "name", "user", "role" -> {
                boolean role = field.equals("role") || type.startsWith("AuthRole");
                yield oneIn(10) ? "root" : pick(role ? ROLES : USERS, random);
            }
            default -> throw new IllegalStateException("nothing to draw for " + type + "." + field);
        };
    }

    private long revision() {
        long distance = random.nextLong(1L << random.nextInt(9));
        return Math.max(1, records.seenRevision() + (oneIn(8) ? 1 + distance / 8 : -distance));
    }

    /** No two values are equal, so each identifies its request. */
    private ByteString value(int paddingMax) {
        return ByteString.copyFromUtf8(
                "c" + random.nextInt(30) + "-" + values++ + "-" + "x".repeat(random.nextInt(paddingMax)));
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    static <T> T pick(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
