package io.binnacle.packager;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of the build host that a runtime needs, and the Debian packages they come from. */
final class HostFiles {
    private static final Pattern LOADED = Pattern.compile("(?m)(/.*) \\(0x\\p{XDigit}+\\)$");
    private static final Pattern GLIBC = Pattern.compile("GLIBC_2\\.(\\d+)");
    /** Parts of the JDK for screens and sound. A library's annotations can bring them in, but nothing loads them. */
    private static final Pattern DESKTOP = Pattern.compile("awt|font|freetype|jpeg|jsound|lcms|mlib|splash");
    /** Parts of glibc that are loaded later, by itself or by native code within jars. */
    private static final List<String> LOADED_LATER =
            List.of("libdl.so.2", "libnss_dns.so.2", "libnss_files.so.2", "libpthread.so.0", "librt.so.1");
    /** The main licence by source package. Each package's copyright file, which is shipped, has the details. */
    private static final Map<String, String> LICENSES = Map.of(
            "glibc",
            "LGPL-2.1-or-later",
            "bash",
            "GPL-3.0-or-later",
            "coreutils",
            "GPL-3.0-or-later",
            "grep",
            "GPL-3.0-or-later",
            "sed",
            "GPL-3.0-or-later");

    private final Workshop shop;
    private final Path jre;
    private final Set<Path> files = new TreeSet<>();
    private int glibcMinor;

    HostFiles(Workshop shop, Path jre) throws IOException {
        this.shop = shop;
        this.jre = jre.toRealPath();
        for (String name : Tree.of(jre).nodes().keySet()) {
            if (!name.equals("bin/java")
                    && (!name.endsWith(".so") || DESKTOP.matcher(name).find())) {
                continue;
            }
            addLibrariesOf(jre.resolve(name));
            Matcher version = GLIBC.matcher(Files.readString(jre.resolve(name), StandardCharsets.ISO_8859_1));
            while (version.find()) glibcMinor = Math.max(glibcMinor, Integer.parseInt(version.group(1)));
        }
        Path libc = files.stream()
                .filter(file -> file.endsWith("libc.so.6"))
                .findFirst()
                .orElseThrow(() -> new PackagingFailure("this JDK does not use glibc: run packages/build tar"));
        for (String name : LOADED_LATER) addBinary(libc.resolveSibling(name));
    }

    void addCommand(String name) throws IOException {
        addBinary(Files.exists(Path.of("/bin", name)) ? Path.of("/bin", name) : Path.of("/usr/bin", name));
    }

    void addUnicodeLocale() throws IOException {
        Path locale = Path.of("/usr/lib/locale/C.utf8");
        try (Stream<Path> paths = Files.walk(Files.exists(locale) ? locale : locale.resolveSibling("C.UTF-8"))) {
            paths.filter(Files::isRegularFile).forEach(files::add);
        }
    }

    private void addBinary(Path file) throws IOException {
        files.add(file);
        addLibrariesOf(file);
    }

    private void addLibrariesOf(Path file) throws IOException {
        Matcher loaded = LOADED.matcher(shop.ask(List.of("ldd", file.toString())));
        while (loaded.find()) {
            Path library = Path.of(loaded.group(1));
            if (!library.toRealPath().startsWith(jre)) files.add(library);
        }
    }

    /** The files as a root directory, with {@code /bin} and {@code /lib} merged into {@code /usr}. */
    Tree tree() {
        Tree tree = new Tree();
        for (Path file : files) {
            tree.copy("usr" + withinUsr(file), file);
            String top = Path.of(withinUsr(file)).getName(0).toString();
            tree.link(top, "usr/" + top);
        }
        return tree;
    }

    private static String withinUsr(Path file) {
        return file.toString().replaceFirst("^/usr/", "/");
    }

    /** What a Debian package of the runtime depends on. */
    String depends() throws IOException {
        return owners().stream()
                .map(owner -> owner.replaceFirst(":.*", ""))
                .map(name -> name.equals("libc6") ? "libc6 (>= 2." + glibcMinor + ")" : name)
                .collect(Collectors.joining(", "));
    }

    List<Component> components() throws IOException {
        String distribution = shop.ask(List.of("sh", "-c", ". /etc/os-release && printf %s \"$ID\""));
        List<Component> components = new ArrayList<>();
        for (String owner : owners()) {
            String[] fields = shop.ask(List.of(
                            "dpkg-query", "-Wf", "${Package} ${Version} ${source:Package} ${source:Version}", owner))
                    .split(" ", -1);
            String name = fields[0];
            Tree texts = new Tree()
                    .copy(name + "/copyright", Path.of("/usr/share/doc", name, "copyright"))
                    .add("common-licenses", Tree.of(Path.of("/usr/share/common-licenses")));
            components.add(new Component(
                    name,
                    fields[1],
                    Component.purl("deb/" + distribution + "/" + name, fields[1]),
                    LICENSES.getOrDefault(fields[2], "LicenseRef-" + fields[2]),
                    "see licenses/%s/copyright; source: %s package %s %s"
                            .formatted(name, distribution, fields[2], fields[3]),
                    texts));
        }
        return components;
    }

    /** dpkg may know a file with or without {@code /usr}, so the search is by the end of its path. */
    private SortedSet<String> owners() throws IOException {
        Set<String> wanted = new TreeSet<>();
        for (Path file : files) wanted.add(withinUsr(file.toRealPath()));
        List<String> search = new ArrayList<>(List.of("dpkg-query", "--search"));
        for (String path : wanted) search.add("*" + path);
        SortedSet<String> owners = new TreeSet<>();
        Matcher found = Pattern.compile("(?m)^(\\S+): (/.*)$").matcher(shop.ask(search));
        while (found.find()) {
            if (wanted.contains(withinUsr(Path.of(found.group(2))))) owners.add(found.group(1));
        }
        return owners;
    }
}
