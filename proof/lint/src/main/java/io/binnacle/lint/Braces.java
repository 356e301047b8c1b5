package io.binnacle.lint;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.WhileLoopTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The rule for braces: a loop, or an {@code if} without {@code else}, has none when its body is one simple statement
 * and the whole fits on a line. Every other body has them.
 */
final class Braces {
    private record Edit(int start, int end, String text) {}

    private final Source source;
    private final List<Edit> additions = new ArrayList<>();
    private final List<Edit> removals = new ArrayList<>();
    private final Set<StatementTree> elseIfs = new HashSet<>();

    /** Examines formatted text. */
    Braces(Source source) {
        this.source = source;
        source.all(StatementTree.class).forEach(this::visit);
    }

    boolean anyMissing() {
        return !additions.isEmpty();
    }

    /** The text with missing braces added or, if none are missing, needless ones removed. Format it again. */
    String corrected() {
        List<Edit> edits = anyMissing() ? additions : removals;
        edits.sort(Comparator.comparingInt(Edit::start).reversed());
        StringBuilder text = new StringBuilder(source.text());
        for (Edit edit : edits) text.replace(edit.start(), edit.end(), edit.text());
        return text.toString();
    }

    private void visit(StatementTree statement) {
        switch (statement) {
            case IfTree choice
            when choice.getElseStatement() != null -> {
                add(choice.getThenStatement());
                if (choice.getElseStatement() instanceof IfTree next) {
                    elseIfs.add(next);
                } else {
                    add(choice.getElseStatement());
                }
            }
            case IfTree choice when elseIfs.contains(choice) -> add(choice.getThenStatement());
            case IfTree choice -> fit(choice, choice.getThenStatement());
            case ForLoopTree loop -> fit(loop, loop.getStatement());
            case EnhancedForLoopTree loop -> fit(loop, loop.getStatement());
            case WhileLoopTree loop -> fit(loop, loop.getStatement());
            default -> {}
        }
    }

    private void fit(StatementTree whole, StatementTree body) {
        if (body instanceof BlockTree block) {
            if (source.lineCount(whole) == 3 && block.getStatements().size() == 1) removeIfItFits(block);
        } else if (source.lineCount(whole) > 1 || !isSimple(body)) {
            add(body);
        }
    }

    private void removeIfItFits(BlockTree block) {
        StatementTree only = block.getStatements().getFirst();
        String bare = source.textOf(only);
        int start = source.start(block);
        int end = source.end(block);
        boolean commented = !source.text().substring(start + 1, end - 1).strip().equals(bare)
                || source.text().charAt(end) != '\n';
        int column = start - source.text().lastIndexOf('\n', start) - 1;
        if (isSimple(only) && !commented && column + bare.length() <= Source.COLUMNS_MAX) {
            removals.add(new Edit(start, end, bare));
        }
    }

    private void add(StatementTree body) {
        if (body instanceof BlockTree) return;
        int lineEnd = source.text().indexOf('\n', source.end(body)); // a trailing comment stays with its statement
        additions.add(new Edit(source.start(body), source.start(body), "{"));
        additions.add(new Edit(lineEnd, lineEnd, "\n}"));
    }

    private static boolean isSimple(StatementTree statement) {
        return switch (statement.getKind()) {
            case EXPRESSION_STATEMENT, RETURN, THROW, BREAK, CONTINUE, YIELD -> true;
            default -> false;
        };
    }
}
