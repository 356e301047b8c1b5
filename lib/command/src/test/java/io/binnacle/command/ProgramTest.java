package io.binnacle.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ProgramTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<Invocation> runs = new ArrayList<>();

    private int run(String... line) {
        Command root = new Command("tool", "A tool.")
                .persistentFlags(
                        Flag.of(FlagType.STRING, "write", "simple", "form").letter('w'))
                .children(
                        new Command("get <key>", "Gets")
                                .flags(Flag.bool("prefix", "all"), Flag.of(FlagType.INT, "rev", "0", "at"))
                                .runs(runs::add),
                        new Command("group", "A group")
                                .children(
                                        new Command("one", "First").runs(runs::add),
                                        new Command("other", "Second").runs(runs::add)));
        Console console = Console.detached(Map.of(), Path.of(""), out, err);
        return new Program(root, new ProgramStyle(true, true, "", List.of(), false), "").run(List.of(line), console);
    }

    private String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void flagsStandAnywhereAndInEveryForm() {
        assertThat(run("-wjson", "get", "--rev=0x10", "k", "--prefix")).isZero();

        Invocation call = runs.getFirst();
        assertThat(call.arguments()).containsExactly("k");
        assertThat(call.flags().string("write")).isEqualTo("json");
        assertThat(call.flags().number("rev")).isEqualTo(16);
        assertThat(call.flags().bool("prefix")).isTrue();
    }

    @Test
    void wordsBehindTwoDashesAreNoFlags() {
        assertThat(run("get", "--", "--prefix")).isZero();

        assertThat(runs.getFirst().arguments()).containsExactly("--prefix");
    }

    @Test
    void theFirstBadFlagIsNamedEvenBehindHelp() {
        assertThat(run("get", "--help", "--bogus")).isEqualTo(1);

        assertThat(errors()).startsWith("Error: unknown flag: --bogus\nUsage:\n  tool get <key> [flags]\n");
    }

    @Test
    void helpWinsOverArguments() {
        assertThat(run("get", "--help", "a", "b")).isZero();

        assertThat(runs).isEmpty();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith("Gets\n\nUsage:\n  tool get <key> [flags]\n\nFlags:\n");
    }

    @Test
    void helpFlagBeforeACommandTakesItsWordAsItDoesInCobra() {
        assertThat(run("group", "--help", "one")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("A group\n");
        out.reset();

        assertThat(run("-h", "group", "one")).isEqualTo(1);
        assertThat(errors()).startsWith("Error: unknown command \"one\" for \"tool\"");

        assertThat(run("group", "--help=true", "one")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("First\n");
    }

    @Test
    void aUniqueBeginningOfACommandIsEnoughAndAnAmbiguousOneIsNot() {
        assertThat(run("gr", "on")).isZero();
        assertThat(runs.getFirst().command().name()).isEqualTo("one");

        assertThat(run("g")).isEqualTo(1);
        assertThat(errors()).isEqualTo("""
            Error: unknown command "g" for "tool"

            Did you mean this?
            \tget
            \tgroup

            Run 'tool --help' for usage.
            """);
    }

    @Test
    void anUnknownWordBelowAGroupPrintsItsHelpAndIsNoError() {
        assertThat(run("group", "bogus")).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Available Commands:\n  one         First\n");
    }

    @Test
    void aReaderThatIsGoneEndsTheRunLikeABrokenPipe() {
        Output gone = failing("Broken pipe");
        assertThat(say(gone)).isEqualTo(141);
        gone.tolerateLoss();
        assertThat(say(gone)).isEqualTo(141);
        assertThat(err.size()).isZero();
    }

    @Test
    void aFullDiskIsAnErrorUnlessTheProgramToleratesLoss() {
        Output full = failing("No space left on device");
        assertThat(say(full)).isOne();
        full.tolerateLoss();
        assertThat(say(full)).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo("Error: cannot write the output: no space left on device\n");
    }

    private static Output failing(String message) {
        return new Output(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(message);
            }
        });
    }

    private int say(Output output) {
        Command root = new Command("tool", "A tool.")
                .children(new Command("say", "Says").runs(call -> call.out().line("word")));
        Console console =
                new Console(Map.of(), Path.of(""), InputStream.nullInputStream(), output, new Output(err), false);
        return new Program(root, new ProgramStyle(true, true, "", List.of(), false), "").run(List.of("say"), console);
    }
}
