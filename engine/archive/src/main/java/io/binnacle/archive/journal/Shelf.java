package io.binnacle.archive.journal;

import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A listing of the journal's folder. Records and checkpoints share it, so that one request shows both.
 *
 * @param records the numbers of the records
 * @param checkpoints the numbers of the checkpoints
 */
record Shelf(NavigableSet<Long> records, NavigableSet<Long> checkpoints) {
    private static final String FOLDER = "binnacle/journal/";
    private static final int DIGITS = 16;
    private static final Pattern NAME = Pattern.compile(FOLDER + "(\\d{" + DIGITS + "})(\\.checkpoint)?");

    /** Lists the records after a number, and the checkpoints from that number on. */
    static Shelf list(ObjectStore store, long after) throws IOException {
        Shelf shelf = new Shelf(new TreeSet<>(), new TreeSet<>());
        for (StoredObject object : store.list(FOLDER, recordName(after))) {
            Matcher name = NAME.matcher(object.name());
            if (!name.matches()) continue;
            (name.group(2) == null ? shelf.records : shelf.checkpoints).add(Long.parseLong(name.group(1)));
        }
        return shelf;
    }

    static String recordName(long number) {
        String digits = Long.toString(number);
        return FOLDER + "0".repeat(DIGITS - digits.length()) + digits;
    }

    static String checkpointName(long number) {
        return recordName(number) + ".checkpoint";
    }
}
