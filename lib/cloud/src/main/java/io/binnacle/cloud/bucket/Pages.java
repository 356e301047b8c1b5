package io.binnacle.cloud.bucket;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Walks through a paged listing. */
public final class Pages {
    private static final int PAGES_MAX = 100_000;

    /** Fetches and handles one page. */
    public interface Reader<T> {
        /** Takes the page's marker, null for the first, and returns that of the next page, null after the last. */
        @Nullable
        T read(@Nullable T marker) throws IOException;
    }

    private Pages() {}

    /** Reads all pages. An empty marker ends the listing too. */
    public static <T> void readAll(Reader<T> reader) throws IOException {
        Set<T> seen = new HashSet<>();
        for (T marker = reader.read(null); marker != null && !"".equals(marker); marker = reader.read(marker)) {
            if (!seen.add(marker) || seen.size() > PAGES_MAX) throw new IOException("the store's listing does not end");
        }
    }
}
