package io.binnacle.console.api;

import io.binnacle.api.authpb.Permission;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Store.Access;
import io.binnacle.console.web.Query;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Users and roles. */
public record AccessRoute(Source source) {
    public Contract.Access answer(Query query) throws IOException {
        Access access = source.at(query.text("at")).store().access();
        List<Contract.User> users = new ArrayList<>();
        access.users().forEach((name, roles) -> users.add(new Contract.User(name, roles)));
        List<Contract.Role> roles = new ArrayList<>();
        access.roles()
                .forEach((name, permissions) -> roles.add(new Contract.Role(
                        name, permissions.stream().map(AccessRoute::describe).toList())));
        return new Contract.Access(access.enabled(), users, roles);
    }

    private static Contract.Permission describe(Permission permission) {
        Bytes key = Bytes.of(permission.getKey().toByteArray());
        Bytes end = Bytes.of(permission.getRangeEnd().toByteArray());
        boolean open = end.equals(Range.OPEN_END);
        if (open && key.equals(end)) key = Bytes.EMPTY;
        boolean prefix = key.isEmpty() ? open : end.equals(Range.prefixEnd(key));
        return new Contract.Permission(
                ReportText.of(permission.getPermType()),
                end.isEmpty() ? "key" : prefix ? "prefix" : "range",
                key,
                end.isEmpty() || prefix || open ? null : end);
    }
}
