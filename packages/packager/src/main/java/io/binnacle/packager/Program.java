package io.binnacle.packager;

import java.util.Locale;

/** A packaged command. */
enum Program {
    ETCD("server", "server/etcd", "etcd.Etcd", "strongly consistent, replicated key-value store"),
    ETCDCTL("ctl", "tools/etcdctl", "etcdctl.Etcdctl", "client for etcd clusters"),
    ETCDUTL("utl", "tools/etcdutl", "etcdutl.Etcdutl", "tool for snapshots and the files of a stopped etcd member"),
    BINNACLE("cli", "tools/cli", "cli.Binnacle", "status, checks and repairs for clusters of Binnacle or etcd"),
    ETCDBRCTL("brctl", "tools/etcdbrctl", "etcdbrctl.Etcdbrctl", "continuous backup and restore for etcd"),
    BINNACLE_CONSOLE("console", "tools/console", "console.Main", "shows an etcd cluster and its past in the browser"),
    /** What the server's {@code binnacle} runs for the console's commands. It is not on the path. */
    CONSOLE("console", "tools/console", "console.Main", "");

    final String command = name().toLowerCase(Locale.ROOT).replace('_', '-');
    /** The stem of the names of its options, its list of jars and its cache within a runtime. */
    final String library;

    final String module;
    final String mainClass;
    final String summary;

    Program(String library, String module, String mainClass, String summary) {
        this.library = "lib/" + library;
        this.module = module;
        this.mainClass = "io.binnacle." + mainClass;
        this.summary = summary;
    }

    /** The program whose cache it runs with. */
    Program trained() {
        return this == BINNACLE ? ETCDCTL : this;
    }

    /** Its launcher within a runtime. */
    String launcher() {
        return (this == CONSOLE ? "libexec/" : "bin/") + command;
    }
}
