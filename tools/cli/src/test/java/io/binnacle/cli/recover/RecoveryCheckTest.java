package io.binnacle.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.command.CommandFailure;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.health.LogEnd;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryCheckTest {

    private static List<String> words(@Nullable String text) {
        return text == null ? List.of() : List.of(text.split(" ", -1));
    }

    private static Set<Long> ids(@Nullable String names) {
        return words(names).stream().map(name -> (long) name.charAt(0)).collect(Collectors.toSet());
    }

    /** The first member is this survivor, whose log ends at 5/100. Learners are in capitals. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members  | running | listening | --survivor | --lost
        p q r      |   |   |         | q r   | may lose
        p q        |   |   |         | q     | loses nothing
        p q r s    |   |   | q=5/100 | r s   | loses nothing
        q p r s    |   |   | p=5/100 | r s   | p has the same log, and only one may go on
        p q r s t  |   |   | q=4/900 | r s t | may lose
        p q r s t  |   |   | q=6/90  | r s t | q has a newer log. Recover there, with --survivor=p=5/100
        p q r L    |   |   | L=5/101 | q r   | L has a newer log
        p q r L    |   |   | L=5/99  | q r   | may lose
        L q        |   |   |         | q     | may lose
        L q r s    |   |   | q=5/1 r=5/1 | s | a majority of the voters has survived
        p q r      |   |   | q=5/1   | r     | a majority of the voters has survived
        p q r      | q |   |         | q r   | a majority of the voters has survived
        p q r s t  | q |   |         | q r s t | stop q first
        p q r      |   | q |         | q r   | something listens on the peer port of q
        p q r      |   |   |         | q     | say what became of r.
        p q r      |   |   |         | p q r | p is not exactly one of the other members
        p q r      |   |   | q=5/1   | q r   | q is in both
        p q r      |   |   | q=100   | r     | --survivor=q=100: want NAME=TERM/INDEX
        p q r s t  |   |   | p=5/100 q=5/99 | r s t | may lose
        q p r s t  |   |   | p=5/99 q=5/99  | r s t | --survivor=q=5/99: this log ends at 5/100
        """)
    void onlyTheNewestSurvivorOfALostMajorityGoesOn(
            String names,
            @Nullable String running,
            @Nullable String listening,
            @Nullable String stopped,
            String lost,
            String expected) {
        List<Member> members = words(names).stream()
                .map(name ->
                        new Member(name.charAt(0), List.of(), Character.isUpperCase(name.charAt(0)), name, List.of()))
                .toList();
        Survivor survivor = new Survivor(
                7,
                members.getFirst(),
                members.subList(1, members.size()),
                new LogEnd(5, 100),
                5,
                Instant.EPOCH,
                Path.of("db"),
                List.of());
        String result;
        try {
            RecoveryCheck check = RecoveryCheck.of(
                    survivor, new PeerLiveness(false, ids(running), ids(listening)), words(stopped), words(lost));
            result = check.refusal() != null ? check.refusal() : check.mayLoseWrites() ? "may lose" : "loses nothing";
        } catch (CommandFailure refused) {
            result = refused.getMessage();
        }
        assertThat(result).startsWith(expected);
    }
}
