package io.binnacle.packager;

import java.io.IOException;
import java.io.StringReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Software of others within a package.
 *
 * @param purl its package URL, by which scanners know it
 * @param license an SPDX expression
 * @param texts its licence texts and notices, relative to the directory {@code licenses}
 */
record Component(String name, String version, String purl, String license, String attribution, Tree texts) {
    /** The runtime that is linked from this JDK. It brings its texts in {@code jre/legal}. */
    static Component javaRuntime(Path jdk) throws IOException {
        Properties release = new Properties();
        release.load(new StringReader(Files.readString(jdk.resolve("release")).replace("\"", "")));
        String version = release.getProperty("JAVA_RUNTIME_VERSION");
        return new Component(
                "openjdk",
                version,
                purl("generic/openjdk", version),
                "GPL-2.0-only WITH Classpath-exception-2.0",
                "built by " + release.getProperty("IMPLEMENTOR") + ", which also publishes the source",
                new Tree());
    }

    static String purl(String path, String version) {
        return "pkg:" + path + "@" + URLEncoder.encode(version, StandardCharsets.UTF_8);
    }
}
