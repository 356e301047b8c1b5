package io.binnacle.cli.status;

import static io.binnacle.base.text.ReportText.forShell;

import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.command.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Repeats the connection flags in a command that is printed, so that it reaches the same cluster when it is pasted. */
public final class PastedFlags implements UnaryOperator<String> {
    /** The flags to repeat. Those that hold a secret are left out. */
    private static final List<String> NAMES = List.of(
            "endpoints",
            "discovery-srv",
            "discovery-srv-name",
            "cacert",
            "cert",
            "key",
            "insecure-discovery",
            "insecure-skip-tls-verify",
            "insecure-transport",
            "user");

    /** A program of ours, and its words up to the first flag or quoted argument. */
    private static final Pattern HEAD = Pattern.compile("(?:etcdctl|binnacle)(?: [^-' ][^ ]*)*+");

    /** The console's packages install {@code binnacle} under another name. */
    private static final String PROGRAM = System.getProperty("binnacle.program", "binnacle");

    private final List<String> flags = new ArrayList<>();

    /** Leaves out what a variable has set: the shell still has that, and etcdctl refuses a flag beside its variable. */
    public PastedFlags(Invocation call) {
        for (String name : NAMES) {
            String variable = "ETCDCTL_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
            if (!call.flags().given(name)
                    || !call.console().environment().getOrDefault(variable, "").isEmpty()) {
                continue;
            }
            String value = switch (name) {
                case "endpoints" -> String.join(",", call.flags().strings(name));
                case "user" -> call.flags().string(name).split(":", 2)[0];
                default -> call.flags().text(name);
            };
            flags.add(" --" + name + "=" + forShell(value));
        }
    }

    /** For a cluster that no flag names, so that a command at least reaches no other. */
    public PastedFlags(String endpoints) {
        flags.add(" --endpoints=" + forShell(endpoints));
    }

    @Override
    public String apply(String command) {
        Matcher head = HEAD.matcher(command);
        if (!head.lookingAt()) return command;
        String rest = command.substring(head.end());
        boolean namesMember = rest.startsWith(" --endpoints=");
        return flags.stream()
                .filter(flag -> !namesMember || !(flag.startsWith(" --endpoints") || flag.startsWith(" --discovery")))
                .collect(Collectors.joining("", head.group().replaceFirst("^binnacle", PROGRAM), rest));
    }

    public List<HealthFinding> inCures(List<HealthFinding> findings) {
        return findings.stream().map(each -> each.withCure(this)).toList();
    }
}
