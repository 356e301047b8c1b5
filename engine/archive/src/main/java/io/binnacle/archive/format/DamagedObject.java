package io.binnacle.archive.format;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** An object is missing or does not hold what it should. Reading it again will not help; another object may. */
public final class DamagedObject extends IOException {
    private final String object;

    public DamagedObject(String object, String flaw, @Nullable Throwable cause) {
        super(object + " is damaged: " + flaw, cause);
        this.object = object;
    }

    /** For an object that the store does not have. */
    public DamagedObject(String object, NoSuchFileException cause) {
        super(object + " is missing", cause);
        this.object = object;
    }

    /** The object's path in its store. */
    public String object() {
        return object;
    }
}
