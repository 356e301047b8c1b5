package io.binnacle.sim.client;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.AuthenticateRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;

/**
 * Calls all methods of the Auth service. Root first sets up users and roles, and goes on repairing what the other
 * requests take apart. It also logs the guests in.
 */
final class RightsClient extends Client {

    private static final List<MethodDescriptor> METHODS = AuthEnableRequest.getDescriptor()
            .getFile()
            .findServiceByName("Auth")
            .getMethods();

    private final List<Guest> guests;
    private final List<Message> setup = new ArrayList<>();
    private int steps;

    RightsClient(Workload workload, List<Guest> guests) {
        super(workload, "rights-client", 4 * SECOND);
        this.guests = guests;
        setup.add(AuthUserAddRequest.newBuilder().setName("root").build());
        setup.add(AuthUserGrantRoleRequest.newBuilder()
                .setUser("root")
                .setRole("root")
                .build());
        for (String role : Requests.ROLES)
            setup.add(AuthRoleAddRequest.newBuilder().setName(role).build());
        for (Guest each : guests) {
            setup.add(requests.draw(AuthUserAddRequest.newBuilder().setName(each.name))
                    .build());
            setup.add(requests.draw(AuthUserGrantRoleRequest.newBuilder().setUser(each.name))
                    .build());
            setup.add(requests.draw(AuthRoleGrantPermissionRequest.newBuilder()).build());
        }
        setup.add(AuthEnableRequest.getDefaultInstance());
    }

    void next() {
        after(guest != null ? 2 * SECOND : steps < setup.size() ? SECOND / 20 : SECOND / 2, () -> send(draw()));
    }

    private Message draw() {
        int dice = guest != null ? 0 : random.nextInt(8);
        if (guest == null && (steps < setup.size() || dice > 5)) return setup.get(steps++ % setup.size());
        if (dice == 5) return requests.draw(AuthenticateRequest.newBuilder()).build();
        if (dice == 4)
            return requests.draw(AuthRoleGrantPermissionRequest.newBuilder()).build();
        if (dice == 3 && random.nextBoolean()) return setup.getLast();
        return requests.draw(empty(Requests.pick(METHODS, random).getInputType().getName()).toBuilder())
                .build();
    }

    private void send(Message request) {
        MethodDescriptor method = METHODS.stream()
                .filter(each -> each.getInputType().equals(request.getDescriptorForType()))
                .findFirst()
                .orElseThrow();
        Host host = anybody();
        Access access = access(host, request);
        if (guest == null) records.accesses.add(access);
        Method<Message, ? extends Message> rpc = new Method<>(
                "/etcdserverpb.Auth/" + method.getName(),
                empty(method.getOutputType().getName()).getParserForType(),
                false);
        new Caller(world).unary(host, link(host), rpc, request, 4 * SECOND, answer -> {
            boolean done = access.operation().ended(answer, world.now());
            if (access.operation().outcome() == Operation.Outcome.UNKNOWN && steps > 0 && steps < setup.size()) steps--;
            for (Guest each : guests) {
                boolean its = request instanceof AuthenticateRequest login
                        && login.getName().equals(each.name);
                if (done && its && !each.hasCertificate()) each.login = access.operation();
            }
            next();
        });
    }

    private static Message empty(String type) {
        try {
            Class<?> generated = Class.forName(AuthEnableRequest.class.getPackageName() + "." + type);
            return Internal.getDefaultInstance(generated.asSubclass(Message.class));
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException("no class was generated for " + type, missing);
        }
    }
}
