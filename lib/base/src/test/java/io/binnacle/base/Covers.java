package io.binnacle.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says which changes call for the {@link LongTest}s of a class. {@code .ci/touched} reads it from the source, so its
 * values must be literals. A case or a script carries the same tag in a comment.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.SOURCE)
public @interface Covers {

    /** How long they take on two cores. */
    int seconds();

    /** Parts of the paths of changed files, each from a slash on. A change of the class itself always counts. */
    String[] paths();
}
