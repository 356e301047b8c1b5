package io.binnacle.cloud.bucket;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Walks through a paged listing. */
public final class Pages {
    private static final int PAGES_MAX = 100_000;

    /** Fetches one page and adds its entries to those that were found. */
    public interface Reader<M, T> {
        /** Takes the page's marker, null for the first, and returns that of the next page, null after the last. */
        @Nullable
        M read(@Nullable M marker, List<T> found) throws IOException;
    }

    private Pages() {}

    /** Reads all pages. An empty marker ends the listing too. */
    public static <M, T> List<T> readAll(Reader<M, T> reader) throws IOException {
        List<T> found = new ArrayList<>();
        Set<M> seen = new HashSet<>();
        for (M next = reader.read(null, found); next != null && !"".equals(next); next = reader.read(next, found)) {
            if (!seen.add(next) || seen.size() > PAGES_MAX) throw new IOException("the store's listing does not end");
        }
        return found;
    }
}
