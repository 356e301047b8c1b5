package io.binnacle.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a cluster for a test class and its nested classes. Parameters of type {@code EtcdCluster} and fields marked
 * {@link InjectEtcd} receive it. The tests of the class run one at a time.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(AnnotatedCluster.class)
public @interface WithEtcd {

    /** {@return the number of members} */
    int nodes() default 1;

    /** {@return whether clients connect over TLS} */
    boolean ssl() default false;

    /** {@return whether members log through SLF4J} */
    boolean debug() default false;

    /** {@return etcd flags for every member} */
    String[] additionalArgs() default {};

    /** {@return whether the cluster is emptied and healed before each test and its {@code @BeforeEach} methods} */
    boolean resetBeforeEach() default true;

    /**
     * {@return whether the cluster lasts for the whole run, and serves every class with an equal annotation} Needed
     * whenever a client outlives a test class, as those in Spring's cached contexts do.
     */
    boolean shared() default false;
}
