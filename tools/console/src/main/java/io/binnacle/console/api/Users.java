package io.binnacle.console.api;

import io.binnacle.api.authpb.Permission;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.Words;
import io.binnacle.console.source.Access;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.console.web.Route;
import java.io.IOException;

/** Users and roles. */
public record Users(Source source) implements Route.Answer {
    @Override
    public String answer(Query query) throws IOException {
        Access access = source.at(query.text("at")).access();
        JsonWriter json = new JsonWriter(new StringBuilder()).open('{').field("enabled", access.enabled());
        json.name("users").open('[');
        access.users()
                .forEach((name, roles) ->
                        json.open('{').field("name", name).field("roles", roles).close('}'));
        json.close(']').name("roles").open('[');
        access.roles().forEach((name, permissions) -> {
            json.open('{').field("name", name).name("permissions").open('[');
            permissions.forEach(permission -> write(json, permission));
            json.close(']').close('}');
        });
        return json.close(']').close('}').toString();
    }

    private static void write(JsonWriter json, Permission permission) {
        Bytes key = Bytes.of(permission.getKey().toByteArray());
        Bytes end = Bytes.of(permission.getRangeEnd().toByteArray());
        boolean open = end.equals(Range.OPEN_END);
        if (open && key.equals(end)) key = Bytes.EMPTY;
        boolean prefix = key.isEmpty() ? open : end.equals(Range.prefixEnd(key));
        json.open('{')
                .field("type", Words.of(permission.getPermType()))
                .field("shape", end.isEmpty() ? "key" : prefix ? "prefix" : "range")
                .field("key", Keys.text(key))
                .field("end", end.isEmpty() || prefix || open ? null : Keys.text(end))
                .close('}');
    }
}
