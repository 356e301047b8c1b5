package io.binnacle.etcd.flags;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcd.flags.Flags.Definition;
import io.binnacle.etcd.flags.Flags.Support;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The command line is parsed as in real etcd, and every flag etcd has ever had is accounted for. */
class FlagSyntaxTest {

    @Test
    void everyRecordedSyntaxErrorHasEtcdsWords() throws IOException {
        List<JsonNode> rows = SharedFolder.jsonLines("golden/server/flag-syntax.jsonl");
        List<String> differing = new ArrayList<>();
        for (JsonNode row : rows) {
            List<String> arguments = new ArrayList<>();
            row.get("argv").forEach(argument -> arguments.add(argument.asText()));
            String said = errorOf(arguments);
            if (!said.equals(row.get("first_stderr_line").asText())) differing.add(arguments + ": " + said);
            assertThat(row.get("exit").asInt()).isEqualTo(2);
        }
        System.out.println("flag syntax: " + (rows.size() - differing.size()) + " of " + rows.size());
        assertThat(differing).isEmpty();
    }

    @Test
    void everyFlagOfTheTableIsKnownAndThoseRemovedBeforeEtcd36AreUndefined() throws IOException {
        Map<Support, Set<String>> found = new EnumMap<>(Support.class);
        Set<String> tabled = new TreeSet<>();
        Set<String> missing = new TreeSet<>();
        int undefined = 0;
        for (String[] row : SharedFolder.table("conformance/flags.tsv")) {
            String name = row[0];
            boolean removed = !List.of("-", "3.6", "3.7").contains(row[7])
                    || List.of("discovery", "discovery-proxy").contains(name);
            Definition definition = EtcdFlags.all().get(name);
            tabled.add(name);
            if (removed) {
                assertThat(errorOf(List.of("--" + name + "=x"))).isEqualTo("flag provided but not defined: -" + name);
                undefined++;
            } else if (!name.equals("help")) {
                if (definition == null) {
                    missing.add(name);
                } else {
                    found.computeIfAbsent(definition.support(), each -> new TreeSet<>())
                            .add(name);
                }
            }
        }
        for (Definition each : EtcdFlags.all().values()) {
            assertThat(tabled.contains(each.name())).as(each.name()).isEqualTo(each.support() != Support.OWN);
        }
        System.out.println("flags.tsv: "
                + found.getOrDefault(Support.OBEYED, Set.of()).size() + " implemented, "
                + found.getOrDefault(Support.HARMLESS, Set.of()).size() + " accepted without effect, " + undefined
                + " undefined as in etcd, missing " + missing.size() + " " + missing);
        assertThat(missing).isEmpty();
    }

    @Test
    void everyFlagThatKubeadmWritesIsKnown() throws IOException {
        for (String[] row : SharedFolder.table("conformance/kubeadm-etcd-flags.tsv")) {
            String name = row[0].substring(2);
            // skips placeholders for user-supplied flags
            if (!name.startsWith("<")) assertThat(EtcdFlags.all()).containsKey(name);
        }
    }

    @Test
    void everyFlagHasTheTypeOfTheTable() throws IOException {
        for (String[] row : SharedFolder.table("conformance/flags.tsv")) {
            Definition definition = EtcdFlags.all().get(row[0]);
            if (definition == null) continue;
            String type = row[1];
            if (type.equals("-")) continue; // a 3.5 flag
            FlagValue is = definition.type();
            boolean fits = switch (type) {
                case "bool" -> is == FlagValue.BOOL;
                case "duration" -> is == FlagValue.DURATION;
                case "uint32" -> is == FlagValue.UINT32;
                case "string list" -> is == FlagValue.WORDS;
                case "unique string list" -> is == FlagValue.TEXTS;
                case "unique url list" -> is == FlagValue.URLS;
                case String other when other.startsWith("ignored") -> is == FlagValue.IGNORED;
                case String other when other.startsWith("uint") -> is == FlagValue.UINT;
                case String other when other.startsWith("int") -> is == FlagValue.INT;
                default -> !is.isBoolean() && is != FlagValue.INT && is != FlagValue.UINT && is != FlagValue.DURATION;
            };
            assertThat(fits)
                    .as("--%s is %s here, %s in the table", row[0], is, type)
                    .isTrue();
        }
    }

    @Test
    void aBooleanNeverTakesTheNextWord() throws Exception {
        Flags flags = Flags.parse(List.of("--pre-vote", "false"));

        assertThat(flags.bool("pre-vote", false)).isTrue();
        assertThat(flags.strays()).containsExactly("false");
    }

    @Test
    void theLastOfRepeatedFlagsWins() throws Exception {
        Flags flags = Flags.parse(List.of("-max-wals=3", "--max-wals", "0x10"));

        assertThat(flags.number("max-wals", 5)).isEqualTo(16);
    }

    static String errorOf(List<String> arguments) {
        try {
            Flags.parse(arguments);
            return "accepted";
        } catch (FlagError wrong) {
            return String.valueOf(wrong.getMessage());
        }
    }
}
