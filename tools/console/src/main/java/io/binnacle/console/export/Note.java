package io.binnacle.console.export;

/** What an export has to say about a key, the least urgent first. */
public enum Note {
    GENERATED("Left to its controller", "Left out because controllers make them"),
    ENDED("Left out as ended", "Left out because they had finished or were being deleted"),
    LEASED("Left out for its lease", "Left out because they end with a lease"),
    OF_KUBERNETES("Not for an import", "Keys of Kubernetes, which an import refuses"),
    DISOWNED("Without its owner", "Claims and Secrets that no longer name their controller"),
    LARGE("Large", "Large objects, which need kubectl create or kubectl apply --server-side"),
    SCALED("Deletes claims", "StatefulSets that delete claims when scaled down, so never apply them over living ones"),
    ACCOUNT("Needs kubectl apply", "Default accounts with settings, which Kubernetes may create before kubectl does"),
    TOKEN("Needs its account", "Tokens that Kubernetes deletes unless a controller has made their account by then"),
    UNSTABLE("Alpha or beta", "Objects in a version that may not be served: take one from kubectl api-resources"),
    NEWER("Unknown fields", "Objects with fields of a newer Kubernetes, named field_N, which kubectl refuses"),
    BOUND("Needs its volume", "Claims that bind only once their volume exists and its claimRef has no uid"),
    SECRET("Needs --show-secrets", "Left out because they seem to hold secrets"),
    FAILED("Not exported", "Left out because they cannot be read or are too large");

    private final String label;
    private final String heading;

    Note(String label, String heading) {
        this.label = label;
        this.heading = heading;
    }

    /** Stands before one key. */
    public String label() {
        return label;
    }

    /** Stands before the number of keys. */
    String heading() {
        return heading;
    }
}
