package io.binnacle.packager;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Software of others within a package.
 *
 * @param purl its package URL, by which scanners know it
 * @param license an SPDX expression
 * @param texts its licence texts and notices, relative to the directory {@code licenses}
 */
record Component(String name, String version, String purl, String license, String attribution, Tree texts) {
    /** The runtime is linked from the JDK that runs this program, and brings its texts in {@code jre/legal}. */
    static Component javaRuntime() {
        String version = Runtime.version().toString();
        return new Component(
                "openjdk",
                version,
                purl("generic/openjdk", version),
                "GPL-2.0-only WITH Classpath-exception-2.0",
                System.getProperty("java.vendor") + "; source: " + System.getProperty("java.vendor.url"),
                new Tree());
    }

    static String purl(String path, String version) {
        return "pkg:" + path + "@" + URLEncoder.encode(version, StandardCharsets.UTF_8);
    }
}
