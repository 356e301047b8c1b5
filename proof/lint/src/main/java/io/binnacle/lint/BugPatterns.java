package io.binnacle.lint;

import com.google.errorprone.ErrorProneJavacPlugin;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone and NullAway. All modules share this JVM: as a plugin of each module's own compiler, the two spent
 * most of their time starting up.
 */
final class BugPatterns {
    private static final String[] CHECKS = {
        "-Xep:NullAway:ERROR",
        "-XepOpt:NullAway:OnlyNullMarked=true",
        "-XepOpt:NullAway:JSpecifyMode=true",
        "-Xep:MissingSummary:OFF",
        "-Xep:InvalidParam:OFF",
        "-Xep:EffectivelyPrivate:OFF",
        "-Xep:RefactorSwitch:OFF"
    };

    private BugPatterns() {}

    /** Returns every warning and error in the files, which must compile with that class path and release. */
    static List<String> check(List<Path> files, String classPath, int release) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        List<String> options = List.of(
                "-proc:none",
                "--release",
                String.valueOf(release),
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "-XDaddTypeAnnotationsToSymbol=true",
                "-cp",
                classPath);
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(found, null, StandardCharsets.UTF_8)) {
            // Error Prone looks for NullAway only if a processor path is set; an empty one falls back to our own.
            manager.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
            JavacTask task = (JavacTask)
                    compiler.getTask(null, manager, found, options, null, manager.getJavaFileObjectsFromPaths(files));
            new ErrorProneJavacPlugin().init(task, CHECKS);
            task.analyze();
            return found.getDiagnostics().stream().map(Object::toString).toList();
        }
    }
}
