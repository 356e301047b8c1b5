package io.binnacle.member.state.actions;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A cell in a table of cases: words such as {@code 2 learner silent=5}. */
public record Traits(List<String> words) {

    public Traits(String cell) {
        this(List.of(cell.split(" +", -1)));
    }

    /** Parses several, which commas separate. */
    public static List<Traits> list(String cell) {
        return Stream.of(cell.split(", ", -1)).map(Traits::new).toList();
    }

    /** The first word. */
    public int number() {
        return Integer.parseInt(words.getFirst());
    }

    public boolean has(String name) {
        return words.contains(name) || text(name).isPresent();
    }

    public int value(String name, int otherwise) {
        return text(name).map(Integer::parseInt).orElse(otherwise);
    }

    public Optional<String> text(String name) {
        return words.stream()
                .filter(each -> each.startsWith(name + "="))
                .map(each -> each.substring(name.length() + 1))
                .findFirst();
    }
}
