package io.binnacle.etcdbrctl;

import io.binnacle.base.Check;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.Program;
import io.binnacle.command.ShownLine;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cli.ServiceFile;
import io.binnacle.toolkit.cluster.ClientIdentity;
import io.binnacle.toolkit.cluster.ClusterFlags;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Fills in the flags that a command line leaves open: first from etcdctl's variables, then from the backup service's
 * settings. The service's keys and logins are used only for the service's own store and cluster.
 */
public final class SharedSettings {
    private static final String FLAGS = "ETCDBRCTL_FLAGS";
    private static final String CONTAINER = "STORAGE_CONTAINER";
    /** The store of a service that has no settings. */
    private static final String USUAL_FOLDER = "/var/lib/etcdbrctl";

    /** These serve another pod or another store than the service's. */
    private static final Set<String> APART = Set.of("server", "initialize", "copy");

    private static final List<String> ETCDCTL_FLAGS = List.of(
            "endpoints", "cacert", "cert", "key", "user", "password", "insecure-transport", "insecure-skip-tls-verify");
    private static final List<String> STORE_NAMES = List.of(
            "store", "storage-provider", "store-container", "store-folder", "store-prefix", "store-endpoint-override");
    private static final List<String> CLUSTER_NAMES = List.of("endpoints");

    /** Flags that stand for each other. */
    private static final List<List<String>> SYNONYMS = List.of(
            List.of("etcd-username", "user"),
            List.of("etcd-password", "etcd-password-file", "password"),
            List.of("encryption-key-file", "encryption-key-command"));

    private SharedSettings() {}

    static Invocation complete(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        takeEtcdctlVariables(flags, call.console().environment());
        if (!flags.has("store") || APART.contains(call.command().name())) return call;
        Map<String, String> variables = serviceVariables(call);
        if (!variables.containsKey(FLAGS)) return call;
        FlagValues installed = parse(variables, call.console());

        List<String> taken = new ArrayList<>();
        if (flags.has("endpoints") && !namesAnother(flags, installed, CLUSTER_NAMES)) {
            taken.addAll(take(flags, installed, ClusterFlags.flags()));
        }
        return withStore(call, !restoresFile(call), variables, installed, taken);
    }

    /**
     * The same for the console, which has etcdctl's flags. It shows the backups as its cluster's past, so it gets them
     * only beside the service's cluster.
     *
     * @param named whether its user has named a cluster or a login
     * @param past whether it has a use for backups
     */
    public static Optional<Invocation> forConsole(Invocation call, boolean named, boolean past) throws CommandFailure {
        if (named && !past) return Optional.empty();
        Map<String, String> variables = serviceVariables(call);
        if (!variables.containsKey(FLAGS)) return Optional.empty();
        FlagValues installed = parse(variables, call.console());
        FlagValues flags = call.flags();
        List<String> taken = new ArrayList<>();
        if (!named && !flags.given("endpoints")) {
            spellLoginAsEtcdctl(installed, call.console());
            Stream<Flag> known = Arrays.stream(ClusterFlags.flags()).filter(flag -> flags.has(flag.name()));
            taken.addAll(take(flags, installed, known.toArray(Flag[]::new)));
        }
        String endpoints = call.console().environment().getOrDefault("ETCDCTL_ENDPOINTS", flags.argument("endpoints"));
        boolean own = !named
                || endpoints
                        .replace("http://", "")
                        .equals(installed.argument("endpoints").replace("http://", ""));
        return Optional.of(withStore(call, past && own, variables, installed, taken));
    }

    private static void spellLoginAsEtcdctl(FlagValues flags, Console console) throws CommandFailure {
        if (flags.given("etcd-username")) set(flags, "user", flags.string("etcd-username"), FLAGS);
        if (flags.given("etcd-password")) set(flags, "password", flags.string("etcd-password"), FLAGS);
        if (!flags.given("etcd-password-file")) return;
        try {
            set(flags, "password", ClientIdentity.passwordIn(console, flags.string("etcd-password-file")), FLAGS);
        } catch (IOException e) {
            throw CommandFailure.of(1, "the backup service's login: " + Log.describe(e) + "; use sudo or give --user");
        }
    }

    /** Takes the service's store if that is wanted and no other is named, and says what has been taken. */
    private static Invocation withStore(
            Invocation call, boolean wanted, Map<String, String> variables, FlagValues installed, List<String> taken)
            throws CommandFailure {
        FlagValues flags = call.flags();
        Map<String, String> environment = new HashMap<>(call.console().environment());
        String container = environment.get(CONTAINER);
        if (wanted
                && !namesAnother(flags, installed, STORE_NAMES)
                && (container == null || container.equals(variables.get(CONTAINER)))) {
            installed.reset("store-download-limit"); // it paces the service's checks, and must not slow a recovery
            taken.addAll(take(flags, installed, ArchiveFlags.flags()));
            // etcdctl's have become flags, beside which the console would refuse them.
            variables.forEach((name, value) -> {
                if (!name.startsWith("ETCDCTL_")) environment.putIfAbsent(name, value);
            });
        }
        if (!taken.isEmpty()) {
            Log.of(call).info("As the backup service does, using " + String.join(" ", ShownLine.of(taken)));
        }
        Console old = call.console();
        Console console = new Console(environment, old.directory(), old.in(), old.out(), old.err(), old.terminal());
        return new Invocation(call.command(), flags, call.arguments(), call.line(), console);
    }

    private static boolean restoresFile(Invocation call) {
        return call.command().name().equals("restore") && call.flags().given("snapshot-file");
    }

    /** A unit has read the file already, which its user may not be allowed to. */
    private static Map<String, String> serviceVariables(Invocation call) {
        if (call.console().environment().containsKey(FLAGS))
            return call.console().environment();
        Map<String, String> variables = new HashMap<>();
        Path usual = ServiceFile.onHost(call, USUAL_FOLDER);
        if (Files.exists(usual)) variables.put(FLAGS, "'--store-folder=" + usual + "'");
        ServiceFile file = ServiceFile.of(call, "etcdbrctl.env");
        try {
            if (file.exists()) variables.putAll(file.variables());
            return Map.copyOf(variables);
        } catch (IOException e) {
            if (STORE_NAMES.stream().noneMatch(call.flags()::given)) {
                Log.of(call).warn(Log.describe(e) + ": for the backup service's store, use sudo or give --store");
            }
            return Map.of();
        }
    }

    private static FlagValues parse(Map<String, String> variables, Console console) throws CommandFailure {
        Command service = Check.present(CommandTable.root().find("snapshot", List.of("snapshot")));
        FlagValues installed;
        try {
            installed = Program.parse(service, ServiceFile.words(variables.getOrDefault(FLAGS, "")), console)
                    .flags();
        } catch (CommandFailure e) {
            throw Options.invalid("the backup service's " + FLAGS + ": " + e.getMessage());
        }
        takeEtcdctlVariables(installed, variables);
        return installed;
    }

    private static void takeEtcdctlVariables(FlagValues flags, Map<String, String> variables) throws CommandFailure {
        if (!flags.has("endpoints")) return;
        for (String name : ETCDCTL_FLAGS) {
            String variable = "ETCDCTL_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
            String value = variables.getOrDefault(variable, "");
            if (!value.isEmpty() && isOpen(flags, name)) set(flags, name, value, variable);
        }
    }

    private static boolean namesAnother(FlagValues flags, FlagValues installed, List<String> names) {
        return names.stream().anyMatch(flags::given)
                && names.stream().anyMatch(name -> !flags.text(name).equals(installed.text(name)));
    }

    /** Returns what was taken, as arguments. */
    private static List<String> take(FlagValues flags, FlagValues installed, Flag[] wanted) throws CommandFailure {
        boolean ownLogin = flags.has("user") && !isOpen(flags, "user");
        List<String> names = Arrays.stream(wanted)
                .map(Flag::name)
                .filter(name -> installed.given(name) && isOpen(flags, name))
                .filter(name -> !(ownLogin && name.contains("password")))
                .toList();
        for (String name : names) set(flags, name, installed.argument(name), FLAGS);
        return names.stream()
                .map(name -> "--" + name + "=" + flags.argument(name))
                .toList();
    }

    private static boolean isOpen(FlagValues flags, String name) {
        List<String> same = SYNONYMS.stream()
                .filter(names -> names.contains(name))
                .findFirst()
                .orElse(List.of(name));
        return same.stream().filter(flags::has).noneMatch(flags::given);
    }

    private static void set(FlagValues flags, String name, String value, String variable) throws CommandFailure {
        try {
            flags.set(name, value);
        } catch (GoNumbers.Malformed e) {
            throw Options.invalid(variable + ": " + e.getMessage());
        }
    }
}
