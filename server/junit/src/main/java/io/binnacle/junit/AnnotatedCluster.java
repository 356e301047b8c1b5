package io.binnacle.junit;

import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Hands JUnit's calls to an extension built from the nearest {@link WithEtcd}. Stateless. */
final class AnnotatedCluster implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {

    @Override
    public void beforeAll(ExtensionContext context) {
        extension(context).beforeAll(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        extension(context).prepare(context);
        // The instance of an enclosing class gets that class's cluster, which may be another one.
        ExtensionContext owner = context;
        for (Object instance :
                context.getRequiredTestInstances().getAllInstances().reversed()) {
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

    private static EtcdClusterExtension stored(WithEtcd settings, ExtensionContext context) {
        ExtensionContext.Store store = context.getStore(ExtensionContext.Namespace.create(AnnotatedCluster.class));
        EtcdClusterExtension extension = store.get(context.getRequiredTestClass(), EtcdClusterExtension.class);
        if (extension == null) {
            extension = EtcdClusterExtension.builder()
                    .withNodes(settings.nodes())
                    .withSsl(settings.ssl())
                    .withDebug(settings.debug())
                    .withAdditionalArgs(settings.additionalArgs())
                    .withResetBeforeEach(settings.resetBeforeEach())
                    .build();
            store.put(context.getRequiredTestClass(), extension);
        }
        return extension;
    }
}
