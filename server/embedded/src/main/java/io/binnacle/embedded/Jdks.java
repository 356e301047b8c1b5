package io.binnacle.embedded;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a JDK that can run members. */
final class Jdks {

    private static final int FEATURE_MIN = 21;
    /** Names the JDK. If it is set, members run in a child whatever this JVM's version. */
    private static final String PROPERTY = "binnacle.java.home";

    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"([0-9]{1,4})");
    private static final List<String> SYSTEM_FOLDERS =
            List.of("/usr/lib/jvm", "/opt", "/Library/Java/JavaVirtualMachines");
    private static final List<String> USER_FOLDERS =
            List.of(".sdkman/candidates/java", ".jdks", ".gradle/jdks", "Library/Java/JavaVirtualMachines");

    private Jdks() {}

    static boolean isChildNeeded() {
        return Runtime.version().feature() < FEATURE_MIN
                || !System.getProperty(PROPERTY, "").isEmpty();
    }

    /** The home of the JDK that was named, or else of the newest one in the usual places. */
    static Path find() {
        String named = System.getProperty(PROPERTY, "");
        if (named.isEmpty()) return newest(usualPlaces(System.getenv()));
        if (feature(named) >= FEATURE_MIN) return Path.of(named);
        throw new IllegalStateException("-D" + PROPERTY + "=" + named + " is not the home of a JDK 21 or newer");
    }

    static Path newest(List<String> homes) {
        return homes.stream()
                .filter(home -> feature(home) >= FEATURE_MIN)
                .max(Comparator.comparingInt(Jdks::feature))
                .map(Path::of)
                .orElseThrow(() -> new IllegalStateException("Binnacle needs a JDK 21 or newer beside this Java "
                        + Runtime.version().feature() + ": install one, or name it with -D" + PROPERTY + "=DIRECTORY"));
    }

    private static List<String> usualPlaces(Map<String, String> environment) {
        List<String> homes = new ArrayList<>();
        environment.forEach((name, value) -> {
            if (name.startsWith("JAVA_HOME")) homes.add(value); // build servers add JAVA_HOME_21_X64 and the like
            if (!name.equalsIgnoreCase("PATH")) return;
            for (String bin : value.split(File.pathSeparator, -1)) homes.add(bin + "/..");
        });
        List<String> folders = new ArrayList<>(SYSTEM_FOLDERS);
        folders.add(System.getProperty("java.home") + "/..");
        for (String folder : USER_FOLDERS) folders.add(System.getProperty("user.home") + "/" + folder);
        for (String folder : folders) {
            File[] entries = new File(folder).listFiles();
            if (entries == null) continue;
            for (File entry : entries) homes.addAll(List.of(entry.getPath(), entry + "/Contents/Home"));
        }
        return homes;
    }

    /** The major version of the JDK in this directory, or 0 if there is none. */
    private static int feature(String home) {
        try {
            if (!Files.isExecutable(java(Path.of(home)))) return 0;
            Matcher version = VERSION.matcher(Files.readString(Path.of(home, "release"), StandardCharsets.ISO_8859_1));
            return version.find() ? Integer.parseInt(version.group(1)) : 0;
        } catch (IOException | InvalidPathException noJdk) {
            return 0;
        }
    }

    static Path java(Path home) {
        return home.resolve(File.separatorChar == '/' ? "bin/java" : "bin/java.exe");
    }
}
