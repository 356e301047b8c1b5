package io.binnacle.io;

import java.util.List;

/** What this JVM and system offer. The answer is found on first use, so a member in memory never asks for it. */
final class Platform {

    private static final boolean NATIVE_CALLS = !Boolean.getBoolean("binnacle.portable")
            && System.getProperty("os.name").equals("Linux")
            && List.of("amd64", "aarch64").contains(System.getProperty("os.arch"))
            && Runtime.version().feature() >= 25
            && NativeAccess.isGranted();

    private Platform() {}

    /** Whether the classes in {@code src/main/java25} can be loaded and used. */
    static boolean hasNativeCalls() {
        return NATIVE_CALLS;
    }
}
