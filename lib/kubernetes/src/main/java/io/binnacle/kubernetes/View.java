package io.binnacle.kubernetes;

/**
 * How to show a Kubernetes object. Other values have only one form.
 *
 * @param managedFields whether to show {@code metadata.managedFields}, which kubectl leaves out by default
 */
public record View(Syntax syntax, boolean managedFields) {
    /** {@code kubectl get -o yaml}. */
    public static final View YAML = new View(Syntax.YAML, false);
    /** {@code kubectl get -o json}. */
    public static final View JSON = new View(Syntax.JSON, false);

    /** The values of kubectl's {@code -o}. */
    public enum Syntax {
        YAML,
        JSON
    }
}
