package io.binnacle.objects;

import java.io.IOException;

/** An object lies in an archive tier. It may be sound, but cannot be read until a person has it fetched. */
public final class ArchivedObject extends IOException {
    public ArchivedObject(String message) {
        super(message);
    }
}
