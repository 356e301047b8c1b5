package io.binnacle.packager;

import java.util.List;

/** Programs that are packaged together, and their systemd units. The first of each is the main one. */
record Product(String name, List<Program> programs, List<String> units) {
    static final Product SERVER = new Product(
            "binnacle",
            List.of(
                    Program.ETCD,
                    Program.ETCDCTL,
                    Program.ETCDUTL,
                    Program.BINNACLE,
                    Program.CONSOLE,
                    Program.ETCDBRCTL),
            List.of("etcd.service"));
    static final Product BACKUP = new Product(
            "binnacle-etcdbrctl",
            List.of(Program.ETCDBRCTL),
            List.of(
                    "etcdbrctl.service",
                    "etcdbrctl-once.service",
                    "etcdbrctl-once.timer",
                    "etcdbrctl-drill.service",
                    "etcdbrctl-drill.timer"));

    static final Product CONSOLE = new Product("binnacle-console", List.of(Program.BINNACLE_CONSOLE), List.of());

    /** The programs on the path. The server's {@code etcdbrctl} leaves that name to the one with the object stores. */
    List<Program> commands() {
        return programs.stream()
                .filter(program -> program == main() || (program != Program.CONSOLE && program != Program.ETCDBRCTL))
                .toList();
    }

    Program main() {
        return programs.getFirst();
    }

    boolean isServer() {
        return main() == Program.ETCD;
    }

    /** The directory of the runtime, relative to a prefix such as {@code /usr}. */
    String home() {
        return "lib/" + name;
    }
}
