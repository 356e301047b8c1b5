package io.binnacle.member.state.health;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.backend.RevisionKey;
import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what a damaged page held, and what to do, where the member cannot repair it. */
public final class DamagedPage {

    private static final Logger LOG = LoggerFactory.getLogger(DamagedPage.class);
    private static final int KEY_TAG = Wire.tag(1, Wire.BYTES);
    private static final int CREATE_REVISION_TAG = Wire.tag(2, Wire.VARINT);
    private static final String ILLEGIBLE = "an illegible key";

    private DamagedPage() {}

    /** Whether a failure comes from a damaged page. */
    public static boolean caused(Throwable failure) {
        BoltException damage = StoreDamage.in(failure);
        return damage != null && damage.kind() == BoltException.Kind.CORRUPT_PAGE;
    }

    /** For a failure that ends the member or its start. Does nothing unless a damaged page has caused it. */
    public static void logEnd(Throwable failure) {
        log(
                failure,
                "the member cannot run with a damaged page in its database. If other members are sound, replace this"
                        + " one with binnacle member replace. Otherwise keep a copy of its directory, and restore a"
                        + " backup");
    }

    /** For a sole member that goes on serving. */
    public static void logRefusal(Throwable failure) {
        log(
                failure,
                "a page of the database is damaged, and requests that need it fail. The member stops once a write or"
                        + " a compaction needs it, and will not start again. Read out what your last backup lacks,"
                        + " and then restore that backup");
    }

    private static void log(Throwable failure, String advice) {
        BoltException damage = StoreDamage.in(failure);
        if (damage == null || !caused(damage)) return;
        LOG.atError()
                .addKeyValue("error", damage.getMessage())
                .addKeyValue("keys-as-they-read-now", keys(damage))
                .log(advice);
    }

    /** The keys that the page still shows. There are none if it held something else, or if its header is hit. */
    public static List<String> keys(BoltException damage) {
        return damage.remains().stream()
                .filter(pair -> RevisionKey.is(pair.getKey()))
                .map(pair -> name(pair.getValue()) + " at revision " + RevisionKey.main(pair.getKey()))
                .toList();
    }

    /** A key counts only between the fields that belong around it, since a wrong length would show the value too. */
    private static String name(Bytes record) {
        try {
            ProtoReader reader = new ProtoReader(record);
            if (reader.next() != KEY_TAG) return ILLEGIBLE;
            Bytes key = reader.bytes();
            int next = reader.next();
            return next == 0 || next == CREATE_REVISION_TAG ? key.toUtf8() : ILLEGIBLE;
        } catch (ProtoFormatException cut) {
            return ILLEGIBLE;
        }
    }
}
