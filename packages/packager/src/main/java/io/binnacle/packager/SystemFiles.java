package io.binnacle.packager;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files of Debian that a runtime needs. */
final class SystemFiles {
    private static final Pattern NEEDED = Pattern.compile("Shared library: \\[(.+)]|program interpreter: (.+)]");
    private static final Pattern GLIBC = Pattern.compile("GLIBC_2\\.(\\d+)");
    /** Parts of the JDK for screens and sound. A library's annotations can bring them in, but nothing loads them. */
    private static final Pattern DESKTOP = Pattern.compile("awt|font|freetype|jpeg|jsound|lcms|mlib|splash");
    /** Libraries that are loaded later, by glibc or by native code within jars. */
    private static final List<String> LOADED_LATER = List.of(
            "libdl.so.2", "libgcc_s.so.1", "libnss_dns.so.2", "libnss_files.so.2", "libpthread.so.0", "librt.so.1");

    private final Workspace workspace;
    private final Debian debian;
    private final Set<String> bundled;
    private final Set<String> files = new TreeSet<>();
    private int glibcMinor;

    SystemFiles(Workspace workspace, Debian debian, Path jre) throws IOException {
        this.workspace = workspace;
        this.debian = debian;
        bundled = Tree.of(jre).nodes().keySet();
        for (String name : bundled) {
            if (!name.equals("bin/java")
                    && (!name.endsWith(".so") || DESKTOP.matcher(name).find())) {
                continue;
            }
            addLibrariesOf(jre.resolve(name));
            Matcher version = GLIBC.matcher(Files.readString(jre.resolve(name), StandardCharsets.ISO_8859_1));
            while (version.find()) glibcMinor = Math.max(glibcMinor, Integer.parseInt(version.group(1)));
        }
        for (String name : LOADED_LATER) addLibrary(name);
    }

    void addCommand(String name) throws IOException {
        addBinary("usr/bin/" + name);
    }

    void addUnicodeLocale() throws IOException {
        String locale = "usr/lib/locale/C.utf8/";
        Tree.of(debian.root().resolve(locale)).nodes().forEach((name, node) -> {
            if (node instanceof Tree.File) files.add(locale + name);
        });
    }

    private void addLibrary(String name) throws IOException {
        if (bundled.contains("lib/" + name) || bundled.contains("lib/server/" + name)) return;
        addBinary("usr/lib/" + debian.triplet() + "/" + name);
    }

    private void addBinary(String name) throws IOException {
        Path file = debian.root().resolve(name);
        if (!Files.exists(file) || !file.toRealPath().startsWith(debian.root().toRealPath())) {
            throw new PackagingFailure("/" + name + " is needed: add its package to packages/inputs");
        }
        if (files.add(name)) addLibrariesOf(file);
    }

    private void addLibrariesOf(Path file) throws IOException {
        Matcher needed = NEEDED.matcher(workspace.ask(List.of("readelf", "--dynamic", "--segments", file.toString())));
        while (needed.find()) {
            if (needed.group(1) != null) {
                addLibrary(needed.group(1));
            } else {
                addBinary("usr" + needed.group(2));
            }
        }
    }

    /** The files as a root directory, with {@code /bin} and {@code /lib} merged into {@code /usr}. */
    Tree tree() {
        Tree tree = new Tree();
        for (String name : files) {
            String top = Path.of(name).getName(1).toString();
            tree.copy(name, debian.root().resolve(name)).link(top, "usr/" + top);
        }
        return tree;
    }

    /** What a Debian package of the runtime depends on. */
    String depends() throws IOException {
        return components().stream()
                .map(Component::name)
                .map(name -> name.equals("libc6") ? "libc6 (>= 2." + glibcMinor + ")" : name)
                .collect(Collectors.joining(", "));
    }

    /** What an RPM package of the runtime requires. */
    String requires() {
        return files.stream()
                .map(name -> Path.of(name).getFileName() + "()(64bit)")
                .filter(name -> name.matches("lib(gcc|stdc|z).*"))
                .collect(Collectors.joining(", ", "glibc >= 2." + glibcMinor + ", ", ""));
    }

    List<Component> components() throws IOException {
        return debian.owners(files);
    }
}
