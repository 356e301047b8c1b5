package io.binnacle.member.state.commands;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Raised alarms, stored in the bucket {@code alarm}: the key is the encoded member, the value empty.
 *
 * <p>Changed by the apply agent alone; {@link #active()} may be read by any thread.
 */
public final class Alarms {
    /** The heap of one alarm. */
    public static final int ALARM_BYTES = 128;

    /**
     * The currently raised alarms.
     *
     * @param raised all alarms, sorted by type and then by unsigned member id
     * @param noSpace whether any member has a NOSPACE alarm
     * @param corrupt whether any member has a CORRUPT alarm
     */
    public record Active(List<AlarmMember> raised, boolean noSpace, boolean corrupt) {
        static final Active NONE = new Active(List.of(), false, false);

        /** The heap that they take. A client may raise one for any member id and any type. */
        public long heapBytes() {
            return (long) raised.size() * ALARM_BYTES;
        }

        /** Whether a CORRUPT alarm names this member. */
        public boolean blames(long member) {
            return corrupt
                    && raised.stream()
                            .anyMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT && alarm.getMemberID() == member);
        }

        /** Whether this member's keys may be wrong: an alarm names it, or nobody could tell whom to name. */
        public boolean suspects(long member) {
            return blames(member) || blames(0);
        }

        /**
         * The rejection caused by the raised alarms, or null if there is none. CORRUPT blocks all changes; NOSPACE
         * blocks those that need space.
         */
        public @Nullable Refusal refusal(boolean needsRoom) {
            if (corrupt) return Refusal.CORRUPT;
            return needsRoom && noSpace ? Refusal.NO_SPACE : null;
        }
    }

    private static final Comparator<AlarmMember> ORDER = Comparator.comparingInt(AlarmMember::getAlarmValue)
            .thenComparing(AlarmMember::getMemberID, Long::compareUnsigned);

    /** The body of an entry that raises or clears a member's alarm. */
    public static Bytes request(AlarmAction action, AlarmType type, long member) {
        return Bytes.of(AlarmRequest.newBuilder()
                .setAction(action)
                .setMemberID(member)
                .setAlarm(type)
                .build()
                .toByteArray());
    }

    private final Backend backend;
    private final MemberCounts counts;
    private final TreeMap<AlarmMember, AlarmMember> raised = new TreeMap<>(ORDER);
    private volatile Active active = Active.NONE;

    private Alarms(Backend backend, MemberCounts counts) {
        this.backend = backend;
        this.counts = counts;
    }

    /** Loads the alarms from the backend; {@code counts} records those raised and cleared afterwards. */
    public static Alarms restore(Backend backend, MemberCounts counts) {
        Alarms alarms = new Alarms(backend, counts);
        for (Bytes key : Records.all(backend, Bucket.ALARM).keySet()) {
            AlarmMember member = Records.parse("alarm", key, key, AlarmMember.parser());
            alarms.raised.put(member, member);
        }
        alarms.publish();
        return alarms;
    }

    public Active active() {
        return active;
    }

    /** Raises an alarm, unless it is already raised. The type must not be NONE. */
    AlarmMember activate(AlarmMember alarm) {
        counts.alarmed(alarm.getAlarmValue(), alarm.getMemberID(), 1); // counts repeats too, like etcd's metric
        if (raised.putIfAbsent(alarm, alarm) == null) {
            backend.put(Bucket.ALARM, Bytes.of(alarm.toByteArray()), Bytes.EMPTY);
            publish();
        }
        return alarm;
    }

    /** Clears exactly this alarm; false if it is not raised. */
    boolean deactivate(AlarmMember named) {
        AlarmMember alarm = raised.remove(named);
        if (alarm == null) return false;
        counts.alarmed(alarm.getAlarmValue(), alarm.getMemberID(), -1);
        backend.delete(Bucket.ALARM, Bytes.of(alarm.toByteArray()));
        publish();
        return true;
    }

    /** The raised alarms of a type; of all types for NONE. */
    List<AlarmMember> of(int type) {
        return raised.values().stream()
                .filter(alarm -> type == AlarmType.NONE_VALUE || alarm.getAlarmValue() == type)
                .toList();
    }

    private void publish() {
        active = new Active(
                List.copyOf(raised.values()),
                !of(AlarmType.NOSPACE_VALUE).isEmpty(),
                !of(AlarmType.CORRUPT_VALUE).isEmpty());
    }
}
