package io.binnacle.mvcc;

import io.binnacle.backend.StoreDamage;
import io.binnacle.base.Bytes;

/** Says which key's value a read was loading when it met damage. The message leaves the key out. */
public final class UnreadableValue extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Bytes key;

    private UnreadableValue(Bytes key, RuntimeException cause) {
        super(cause.getMessage(), cause);
        this.key = key;
    }

    /** Returns any other failure as it is. */
    static RuntimeException ifDamage(Bytes key, RuntimeException failure) {
        return StoreDamage.isInContents(failure) ? new UnreadableValue(key, failure) : failure;
    }

    /** From the index, so it is right even if the page has a damaged copy. */
    public Bytes key() {
        return key;
    }
}
