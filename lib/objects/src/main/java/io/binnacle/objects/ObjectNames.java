package io.binnacle.objects;

import io.binnacle.base.Check;
import io.binnacle.base.text.GoQuote;
import java.io.IOException;

/** The names that every store accepts. Pure functions. */
public final class ObjectNames {
    /** The folder that holds a store's own working data. It is never listed. */
    public static final String UPLOADS = ".uploads";

    private ObjectNames() {}

    /** Whether the name stays below the store's prefix and outside its working data. */
    public static boolean isValid(String name) {
        for (String part : name.split("/", -1)) {
            if (part.isEmpty() || part.equals(".") || part.equals("..") || part.equals(UPLOADS)) return false;
        }
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i))) return false;
        }
        return true;
    }

    /** Returns the name if it is valid. Names may come from stored data, so a bad one is no broken invariant. */
    public static String checked(String name) throws IOException {
        if (!isValid(name)) throw new IOException(GoQuote.quote(name) + " is not a valid object name");
        return name;
    }

    /** Returns the folder if it is empty, or a valid name followed by a slash. */
    public static String checkedFolder(String folder) throws IOException {
        if (folder.isEmpty()) return folder;
        Check.that(folder.endsWith("/"), "a folder's name ends with a slash");
        return checked(folder.substring(0, folder.length() - 1)) + "/";
    }
}
