package io.binnacle.kubernetes;

/** How a value is stored, inside any encryption and compression that was opened. */
public enum ValueFormat {
    /** A built-in kind, in Kubernetes' envelope. */
    PROTOBUF,
    /** A custom resource, or any other JSON object or array. */
    JSON,
    /** A custom resource, if the API server is set to store it so. */
    CBOR,
    /** UTF-8 without control characters. */
    TEXT,
    /** Anything else. */
    BINARY,
    /** Encrypted by the API server, and not opened. */
    ENCRYPTED
}
