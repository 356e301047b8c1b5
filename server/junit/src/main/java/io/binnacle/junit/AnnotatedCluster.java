package io.binnacle.junit;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Hands JUnit's calls to an extension built from the nearest {@link WithEtcd}. Stateless. */
final class AnnotatedCluster
        implements BeforeAllCallback, BeforeEachCallback, InvocationInterceptor, ParameterResolver {

    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor, ExtensionContext context)
            throws Throwable {
        return extension(context).interceptTestClassConstructor(invocation, constructor, context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        extension(context).beforeAll(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        extension(context).prepare(context);
        // The instance of an enclosing class gets that class's cluster, which may be another one.
        ExtensionContext owner = context;
        List<Object> instances =
                new ArrayList<>(context.getRequiredTestInstances().getAllInstances());
        Collections.reverse(instances);
        for (Object instance : instances) {
            while (!owner.getRequiredTestClass().isInstance(instance)) {
                owner = owner.getParent().orElseThrow();
            }
            find(owner).ifPresent(extension -> extension.inject(instance.getClass(), instance));
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return extension(context).supportsParameter(parameter, context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return extension(context).resolveParameter(parameter, context);
    }

    private static EtcdClusterExtension extension(ExtensionContext context) {
        return find(context).orElseThrow();
    }

    private static Optional<EtcdClusterExtension> find(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), WithEtcd.class)
                .map(settings -> stored(settings, context))
                .or(() -> context.getParent().flatMap(AnnotatedCluster::find));
    }

    private static synchronized EtcdClusterExtension stored(WithEtcd settings, ExtensionContext context) {
        ExtensionContext.Store store = EtcdClusterExtension.store(
                context, ExtensionContext.Namespace.create(AnnotatedCluster.class), settings.shared());
        Object key = settings.shared() ? settings : context.getRequiredTestClass();
        EtcdClusterExtension extension = store.get(key, EtcdClusterExtension.class);
        if (extension == null) {
            extension = EtcdClusterExtension.builder()
                    .withNodes(settings.nodes())
                    .withSsl(settings.ssl())
                    .withDebug(settings.debug())
                    .withAdditionalArgs(settings.additionalArgs())
                    .withResetBeforeEach(settings.resetBeforeEach())
                    .withShared(settings.shared())
                    .build();
            store.put(key, extension);
        }
        return extension;
    }
}
