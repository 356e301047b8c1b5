package io.binnacle.api.audit;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a line of the audit log says about one key.
 *
 * @param request the id of the entry's request
 * @param what for people, such as "deleted"
 * @param user empty if the entry names none
 * @param address empty unless the member that took the call wrote the line
 * @param late whether the change was made before {@code time}, and the member was catching up
 */
public record KeyChange(
        Instant time,
        long index,
        String request,
        long revision,
        String what,
        String user,
        String address,
        String via,
        boolean late) {
    private static final Bytes OPEN_END = Bytes.of(new byte[1]);

    /** Null if the line does not change the key. */
    static @Nullable KeyChange of(Json line, Instant time, Bytes key) {
        String what = line.wholeOrZero("revision") == 0 ? "" : effect(line, key);
        if (what.isEmpty()) return null;
        return new KeyChange(
                time,
                line.wholeOrZero("index"),
                line.get("request").text(),
                line.wholeOrZero("revision"),
                what,
                line.get("user").text(),
                line.get("address").text(),
                line.get("via").text(),
                line.get("late").isTrue());
    }

    private static String effect(Json step, Bytes key) {
        AuditText first = text(step.get("key"));
        return switch (step.get("op").text()) {
            case "put" -> ifSame(first, key, "written");
            case "delete" ->
                step.get("end").text().isEmpty() ? ifSame(first, key, "deleted") : ofRange(step, first, key);
            case "lease-revoke" -> ofLease(step, key);
            case "txn" -> {
                String what = step.wholeOrZero("more") > 0 ? "perhaps changed in a long transaction" : "";
                for (Json inner : step.get("steps").elements()) {
                    String found = effect(inner, key);
                    if (!found.isEmpty()) what = found;
                }
                yield what;
            }
            default -> "";
        };
    }

    private static String ifSame(AuditText text, Bytes key, String what) {
        if (text.order(key) != 0) return "";
        return text.cut() ? "perhaps " + what : what;
    }

    private static String ofRange(Json step, AuditText first, Bytes key) {
        AuditText end = text(step.get("end"));
        boolean belowEnd = end.bytes().equals(OPEN_END) || end.hides(key) || end.order(key) > 0;
        if (first.order(key) > 0 || !belowEnd) return "";
        long count = step.wholeOrZero("deleted");
        return (first.hides(key) || end.hides(key) ? "perhaps " : "") + "deleted in a range of " + count
                + (count == 1 ? " key" : " keys");
    }

    /** The keys are sorted, so those that are left out lie between the listed ones and the last. */
    private static String ofLease(Json step, Bytes key) {
        String what = "deleted with lease " + step.get("lease").text();
        for (Json listed : step.get("keys").elements()) {
            if (text(listed).order(key) >= 0) return ifSame(text(listed), key, what);
        }
        return text(step.get("last")).order(key) >= 0 ? "perhaps " + what : "";
    }

    private static AuditText text(Json field) {
        return AuditText.parse(field.text());
    }

    /** The better of two lines of one entry: the one with the address, or else the earlier one. */
    KeyChange or(KeyChange other) {
        if (address.isEmpty() != other.address.isEmpty()) return address.isEmpty() ? other : this;
        return time.isAfter(other.time) ? other : this;
    }

    /** What was done, by whom and from where. */
    public String sentence() {
        return what
                + (user.isEmpty() ? " without a user" : " by " + user)
                + (address.isEmpty() ? "" : " from " + address)
                + (via.isEmpty() ? "" : ", through " + via)
                + (late ? " (recorded late)" : "");
    }
}
