package io.binnacle.console.contract;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.binnacle.base.Bytes;
import io.binnacle.console.source.Problem;
import java.io.IOException;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Translates the records of the contract into the pages' TypeScript. */
@Tag("slow")
class ContractTest {
    private static final Path FILE = Path.of("../pages/src/main/ts/api/contract.ts");
    private static final String COMMAND = "bin/test -Dcontract.write=true contract.ContractTest";
    private static final String HEADER = """
        // Generated from Contract.java, which documents the fields. To regenerate it, build the console and run:
        //   %s
        import type { Key, Status, Time, Traffic } from "./basics";

        export type * from "./basics";

        """.formatted(COMMAND);
    private static final Map<Class<?>, String> SIMPLE = Map.of(
            String.class,
            "string",
            Bytes.class,
            "Key",
            Instant.class,
            "Time",
            boolean.class,
            "boolean",
            char.class,
            "\" \" | \"-\" | \"+\"", // only a line of a diff has one
            int.class,
            "number",
            long.class,
            "number");

    private final Map<String, String> declarations = new TreeMap<>();

    @Test
    void thePagesTypesAreThoseOfTheRecords() throws IOException {
        Stream.of(Contract.class, ObjectContract.class, PlanContract.class, ExportContract.class)
                .flatMap(part -> Stream.of(part.getDeclaredClasses()))
                .filter(type -> type.isRecord() || type.isSealed())
                .forEach(this::declare);
        String generated = HEADER + String.join("", declarations.values());
        if (Boolean.getBoolean("contract.write")) Files.writeString(FILE, generated);
        assertThat(FILE)
                .as("contract.ts is stale; run: " + COMMAND)
                .usingCharset("UTF-8")
                .hasContent(generated);
    }

    @Test
    void numbersAreExactAndStringsAreSafeInHtml() {
        var skip = new PlanContract.Skip(Bytes.utf8("<a>\n"), "&\u2028\udcff");
        assertThat(ContractJson.of(new PlanContract.UndoResult(Long.MAX_VALUE, 1, List.of(skip))))
                .isEqualTo("{\"written\":9223372036854775807,\"skipped\":1,\"skips\":"
                        + "[{\"key\":\"\\u003ca\\u003e\\\\x0a\",\"reason\":\"\\u0026\\u2028\\ufffd\"}]}");
    }

    @Test
    void aFailedSearchEndsWithATaggedFailure() {
        assertThat(ContractJson.of(new Contract.SearchFailure(new Contract.Failure("why", Problem.Kind.GONE))))
                .isEqualTo("{\"type\":\"failure\",\"error\":\"why\",\"code\":\"gone\"}");
    }

    /** Declares a record or a choice of records, and returns its name. */
    private String declare(Class<?> type) {
        String name = type.getSimpleName();
        String definition = type.isRecord()
                ? "{\n" + fields(type) + "}"
                : Stream.of(type.getPermittedSubclasses())
                        .map(this::declare)
                        .sorted()
                        .collect(joining(" | "));
        String declaration = "export type " + name + " = " + definition + ";\n";
        assertThat(declarations.put(name, declaration))
                .as("two types with one name")
                .isIn(null, declaration);
        return name;
    }

    private String fields(Class<?> type) {
        JsonTypeName tag = type.getAnnotation(JsonTypeName.class);
        return (tag == null ? "" : "  type: \"" + tag.value() + "\";\n")
                + Stream.of(type.getRecordComponents()).map(this::field).collect(joining());
    }

    private String field(RecordComponent component) {
        Method accessor = component.getAccessor();
        if (accessor.isAnnotationPresent(JsonUnwrapped.class)) return fields(component.getType());
        Contract.TypeScript given = accessor.getAnnotation(Contract.TypeScript.class);
        AnnotatedType use = component.getAnnotatedType();
        String type = given == null ? type(use) : given.value().replace('\'', '"');
        boolean optional = accessor.isAnnotationPresent(JsonInclude.class);
        return "  " + component.getName() + (optional ? "?: " + type : ": " + type + orNull(use)) + ";\n";
    }

    private String type(AnnotatedType use) {
        if (use instanceof AnnotatedParameterizedType listOrMap) {
            List<AnnotatedType> arguments = List.of(listOrMap.getAnnotatedActualTypeArguments());
            String element = type(arguments.getLast()) + orNull(arguments.getLast());
            if (arguments.size() == 2) return "Record<string, " + element + ">";
            return element.contains("|") ? "(" + element + ")[]" : element + "[]";
        }
        Class<?> type = (Class<?>) use.getType();
        if (type.isRecord()) return declare(type);
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant -> '"' + ContractJson.word((Enum<?>) constant) + '"')
                    .collect(joining(" | "));
        }
        return Number.class.isAssignableFrom(type)
                ? "number"
                : Objects.requireNonNull(SIMPLE.get(type), type.getName());
    }

    private static String orNull(AnnotatedType use) {
        return use.isAnnotationPresent(Nullable.class) ? " | null" : "";
    }
}
