package io.binnacle.packager;

import java.util.Map;

/**
 * Who offers the packages, and where. {@code packages/release} sets the variables.
 *
 * @param registry what the names of the images begin with
 */
record Publisher(String maintainer, String registry) {
    /** The registry that the examples of a checkout name. */
    static final String LOCAL_REGISTRY = "localhost/binnacle";

    static Publisher fromEnvironment() {
        Map<String, String> variables = System.getenv();
        return new Publisher(
                variables.getOrDefault("RELEASE_MAINTAINER", "A local build <nobody@example.invalid>"),
                variables.getOrDefault("RELEASE_REGISTRY", LOCAL_REGISTRY));
    }
}
