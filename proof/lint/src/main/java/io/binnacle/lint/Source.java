package io.binnacle.lint;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** A parsed source file. Positions are offsets into its text. */
record Source(String text, CompilationUnitTree unit, SourcePositions positions) {
    static final int COLUMNS_MAX = 120;

    static Source parse(String text) {
        JavaFileObject file = SimpleJavaFileObject.forSource(URI.create("text:/Source.java"), text);
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, List.of("-proc:none"), null, List.of(file));
        try {
            return new Source(
                    text, task.parse().iterator().next(), Trees.instance(task).getSourcePositions());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** All nodes of a type, outer ones first. */
    <T extends Tree> List<T> all(Class<T> type) {
        List<T> found = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree == null) return null;
                if (type.isInstance(tree)) found.add(type.cast(tree));
                return super.scan(tree, null);
            }
        }.scan(unit, null);
        return found;
    }

    int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }

    /** The line of a position, counted from 1. */
    int line(int position) {
        return (int) unit.getLineMap().getLineNumber(position);
    }

    int lineCount(Tree tree) {
        return line(end(tree) - 1) - line(start(tree)) + 1;
    }
}
