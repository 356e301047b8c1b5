package io.binnacle.console.contract;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.ReportText;
import io.binnacle.console.source.Keys;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Writes the records of the {@link Contract} as JSON. Thread-safe. */
public final class ContractJson {
    private static final Pattern NEXT_WORD = Pattern.compile("_(.)");
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new SimpleModule()
                    .addSerializer(String.class, asString(text -> text))
                    .addSerializer(Bytes.class, asString(Keys::text))
                    .addSerializer(Instant.class, asString(Instant::toString))
                    .addSerializer(Enum.class, asString(ContractJson::word)))
            .build();

    private ContractJson() {}

    /** One document, on one line. */
    public static String of(Record answer) {
        try {
            return MAPPER.writeValueAsString(answer);
        } catch (JsonProcessingException bug) {
            throw new IllegalStateException(bug);
        }
    }

    /** A constant's name in lower camel case. */
    public static String word(Enum<?> constant) {
        return NEXT_WORD
                .matcher(ReportText.of(constant))
                .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
    }

    /** Strings come from the store. Unlike Jackson, our writer escapes HTML and replaces bytes that are not UTF-8. */
    private static <T> JsonSerializer<T> asString(Function<T, String> text) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                out.writeRawValue(new JsonWriter(new StringBuilder())
                        .value(text.apply(value))
                        .toString());
            }
        };
    }
}
