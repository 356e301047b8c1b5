package io.binnacle.archive.journal;

import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A listing of the journal's folder. Records and checkpoints share it, so that one request shows both.
 *
 * @param records the numbers of the records
 * @param checkpoints the numbers of the checkpoints
 * @param entries how each record is listed
 */
record JournalListing(NavigableSet<Long> records, NavigableSet<Long> checkpoints, Map<Long, StoredObject> entries) {
    /** Where one journal is. */
    record Folder(ObjectStore store, String path) {
        private static final int DIGITS = 16;
        private static final Pattern NAME = Pattern.compile("(\\d{" + DIGITS + "})(\\.checkpoint)?");

        /** Lists the records and checkpoints from a number on. */
        JournalListing list(long from) throws IOException {
            JournalListing listing = new JournalListing(new TreeSet<>(), new TreeSet<>(), new HashMap<>());
            for (StoredObject object : store.list(path, from == 0 ? recordName(0) : checkpointName(from - 1))) {
                Matcher name = NAME.matcher(object.name().substring(path.length()));
                if (!name.matches()) continue;
                long number = Long.parseLong(name.group(1));
                boolean record = name.group(2) == null;
                (record ? listing.records : listing.checkpoints).add(number);
                if (record) listing.entries.put(number, object);
            }
            return listing;
        }

        String recordName(long number) {
            String digits = Long.toString(number);
            return path + "0".repeat(DIGITS - digits.length()) + digits;
        }

        String checkpointName(long number) {
            return recordName(number) + ".checkpoint";
        }
    }
}
