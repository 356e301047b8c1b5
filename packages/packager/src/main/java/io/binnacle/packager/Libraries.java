package io.binnacle.packager;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Identifies the shipped jars by their places in Maven's repository, and finds their licences. */
final class Libraries {
    private static final String TABLE = "packages/licenses/libraries.tsv";
    private static final Pattern LEGAL = Pattern.compile("META-INF/((license/)?[\\w.-]*(LICENSE|NOTICE)[\\w.-]*)");

    private static final Pattern SCRIPT = Pattern.compile("META-INF/npm/(.+)/(.+)/LICENSE");

    private record Group(String name, String license, String attribution) {}

    private final Path root;
    private final List<Group> groups = new ArrayList<>();
    private final SortedMap<String, Component> byJar = new TreeMap<>();

    Libraries(Path root) throws IOException {
        this.root = root;
        for (String line : Files.readAllLines(root.resolve(TABLE))) {
            if (line.startsWith("#")) continue;
            String[] cells = line.split("\t", -1);
            if (cells.length != 3) throw new PackagingFailure(TABLE + ": this line must have three columns: " + line);
            groups.add(new Group(cells[0], cells[1], cells[2]));
        }
    }

    Collection<Component> components() {
        return byJar.values();
    }

    void add(Program program, Path jar) throws IOException {
        String file = String.valueOf(jar.getFileName());
        if (file.startsWith("binnacle-pages-")) addScripts(jar);
        if (file.startsWith("binnacle-") || byJar.containsKey(file)) return;
        String resolved = Files.readString(root.resolve(program.module + "/target/classpath"));
        if (program == Program.BINNACLE_CONSOLE) { // its demo runs on the server's jars
            resolved += ":" + Files.readString(root.resolve(Program.ETCD.module + "/target/classpath"));
        }
        for (Group group : groups) {
            Matcher place = Pattern.compile(
                            "/" + group.name.replace('.', '/') + "/([^/:]+)/([^/:]+)/" + Pattern.quote(file))
                    .matcher(resolved);
            if (!place.find()) continue;
            String artifact = place.group(1);
            String version = place.group(2);
            String purl = Component.purl("maven/" + group.name + "/" + artifact, version);
            byJar.put(
                    file,
                    new Component(
                            artifact, version, purl, group.license, group.attribution, texts(group, artifact, jar)));
            return;
        }
        throw unknown(file);
    }

    /** The npm packages that are bundled into the console's pages. */
    private void addScripts(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                Matcher script = SCRIPT.matcher(entry.getName());
                if (!script.matches()) continue;
                String name = script.group(1);
                String version = script.group(2);
                String path = "npm/" + name;
                Group group = groups.stream()
                        .filter(one -> one.name.equals(path))
                        .findAny()
                        .orElseThrow(() -> unknown(path));
                byte[] bytes = zip.getInputStream(entry).readAllBytes();
                Tree texts = new Tree().put(name + "/LICENSE", new Tree.File(Tree.PLAIN, () -> bytes));
                byJar.put(
                        path,
                        new Component(
                                name, version, Component.purl(path, version), group.license, group.attribution, texts));
            }
        }
    }

    private static PackagingFailure unknown(String library) {
        return new PackagingFailure("the licence of " + library + " is unknown: add its group to " + TABLE);
    }

    /** The standard text of each licence, and whatever the jar itself carries. */
    private Tree texts(Group group, String artifact, Path jar) throws IOException {
        Tree texts = new Tree();
        for (String license : group.license.split(" AND ", -1)) {
            texts.copy(
                    license + ".txt",
                    root.resolve(license.equals("Apache-2.0") ? "LICENSE" : "packages/licenses/" + license + ".txt"));
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                Matcher legal = LEGAL.matcher(entry.getName());
                if (!legal.matches()) continue;
                byte[] bytes = zip.getInputStream(entry).readAllBytes();
                texts.put(artifact + "/" + legal.group(1), new Tree.File(Tree.PLAIN, () -> bytes));
            }
        }
        return texts;
    }
}
