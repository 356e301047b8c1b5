package io.binnacle.toolkit.restore;

/** Why a plan leaves out a key that differs. */
public enum Omission {
    RECREATED("it was made anew, with another uid: --replace-recreated replaces it"),
    UNREADABLE("the API server could not read it: add its provider to the EncryptionConfiguration"),
    EXISTS("it has another value now: --overwrite writes it"),
    PRESENT("it exists, and only missing keys are wanted"),
    OTHER_DELETION("it was deleted at another time: going back to a moment writes it"),
    ORPHAN("its owner was made anew: Kubernetes would delete it again"),
    HELD("it is on a living lease: --with-held writes it"),
    LEASED("it had a lease: --with-leased writes it"),
    DECLINED("it is left out on request");

    private final String text;

    Omission(String text) {
        this.text = text;
    }

    /** The reason, and what to do about it on a command line. */
    public String text() {
        return text;
    }
}
