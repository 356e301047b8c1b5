package io.binnacle.packager;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What a command line asks for. */
sealed interface Request {
    String USAGE = """
        usage: packages/build [--etcdbrctl | --console] [--arm64] [--trained] [--out DIR] [tar] [deb] [rpm] [image]
               packages/install [--etcdbrctl | --console] [--uninstall] --prefix DIR
          tar, deb, image  what to make (default: these); deb and image need mmdebstrap and binutils, image also gcc
          rpm              needs what deb does, and rpmbuild
          --etcdbrctl      the backup program, instead of etcd and its tools
          --console        the console alone, with the clients of the object stores
          --arm64          for Arm, on an x86-64 host; image then needs gcc-aarch64-linux-gnu
          --trained        put AOT caches into the archive too, and mark the files' names. The server's images for
                           this processor have them anyway, unless BINNACLE_AOT=off is set
          --out DIR        where the packages go (default: target/packages)
          --prefix DIR     install into DIR/bin, DIR/lib and DIR/share; BINNACLE_AOT=off skips the caches
          --uninstall      remove what was installed there
        """;

    enum Format {
        TAR,
        DEB,
        RPM,
        IMAGE
    }

    record Help() implements Request {}

    record Build(Product product, Set<Format> formats, String architecture, boolean trained, Path out)
            implements Request {}

    record Install(Product product, Path prefix) implements Request {}

    record Uninstall(Product product, Path prefix) implements Request {}

    static Request parse(Path root, String script, List<String> line) throws PackagingFailure {
        if (line.contains("--help") || line.contains("-h")) return new Help();
        Deque<String> words = new ArrayDeque<>();
        for (String word : line) words.addAll(word.startsWith("--") ? List.of(word.split("=", 2)) : List.of(word));
        Product product = words.remove("--etcdbrctl") ? Product.BACKUP : Product.SERVER;
        if (words.remove("--console")) {
            if (!product.isServer()) throw new PackagingFailure("give either --etcdbrctl or --console");
            product = Product.CONSOLE;
        }
        return script.equals("build") ? build(root, product, words) : install(product, words);
    }

    private static Request build(Path root, Product product, Deque<String> words) throws PackagingFailure {
        Set<Format> formats = EnumSet.noneOf(Format.class);
        boolean trained = false;
        String architecture = Stamp.hostArchitecture();
        Path out = root.resolve("target/packages");
        while (!words.isEmpty()) {
            String word = words.pop();
            switch (word) {
                case "tar", "deb", "rpm", "image" -> formats.add(Format.valueOf(word.toUpperCase(Locale.ROOT)));
                case "--arm64" -> architecture = "arm64";
                case "--trained" -> trained = true;
                case "--out" -> out = directory(word, words);
                default -> throw unknown(word);
            }
        }
        if (trained && !product.isServer())
            throw new PackagingFailure(product.main().command + " has no AOT cache: leave out --trained");
        if (trained && !architecture.equals(Stamp.hostArchitecture()))
            throw new PackagingFailure("only an Arm host can train for Arm: leave out --trained");
        return new Build(
                product,
                formats.isEmpty() ? EnumSet.of(Format.TAR, Format.DEB, Format.IMAGE) : formats,
                architecture,
                trained,
                out);
    }

    private static Request install(Product product, Deque<String> words) throws PackagingFailure {
        boolean uninstall = false;
        Path prefix = null;
        while (!words.isEmpty()) {
            String word = words.pop();
            switch (word) {
                case "--uninstall" -> uninstall = true;
                case "--prefix" -> prefix = directory(word, words);
                default -> throw unknown(word);
            }
        }
        if (prefix == null) throw new PackagingFailure("say where with --prefix DIR, such as /usr/local or ~/.local");
        if (prefix.toString().contains(":"))
            throw new PackagingFailure("Java cannot run from a path with a colon: " + prefix);
        return uninstall ? new Uninstall(product, prefix) : new Install(product, prefix);
    }

    private static Path directory(String option, Deque<String> words) throws PackagingFailure {
        String word = words.isEmpty() ? "" : words.pop();
        if (word.isEmpty() || word.startsWith("-")) throw new PackagingFailure(option + " needs a directory");
        if (word.startsWith("~"))
            throw new PackagingFailure("the shell did not expand " + word + ": use $HOME in place of ~");
        Path directory = Path.of(word).toAbsolutePath();
        Path existing = directory;
        while (!Files.exists(existing) && existing.getParent() != null) existing = existing.getParent();
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new PackagingFailure(option + ": " + existing + " is not a directory that you can write to");
        }
        return directory;
    }

    private static PackagingFailure unknown(String word) {
        return new PackagingFailure("unknown argument " + word + "; see --help");
    }
}
