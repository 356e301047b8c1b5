package io.binnacle.toolkit.restore;

import io.binnacle.command.Flag;

/**
 * What the user has asked for, beyond bringing back the keys that are missing.
 *
 * @param onlyMissing touch no value that exists, whatever else is asked for
 * @param overwrite write over values that exist, also in a namespace or an undo
 * @param replaceRecreated write over objects that have another uid now
 * @param deleteNewer delete the keys that did not exist then
 * @param withHeld change keys that have a lease now
 * @param withLeased write keys that had a lease only then
 * @param whileControllersRun do not wait for kube-controller-manager to stop
 */
public record Approval(
        boolean onlyMissing,
        boolean overwrite,
        boolean replaceRecreated,
        boolean deleteNewer,
        boolean withHeld,
        boolean withLeased,
        boolean whileControllersRun) {
    public static final Flag ONLY_MISSING = Flag.bool("only-missing", "overwrite no key that exists");
    public static final Flag OVERWRITE =
            Flag.bool("overwrite", "in a namespace or the undo of a deletion, also write over the keys that exist");
    public static final Flag REPLACE_RECREATED = Flag.bool(
            "replace-recreated", "also replace objects that have another uid now, which can erase a claim's volume");
    public static final Flag DELETE_NEWER =
            Flag.bool("delete-newer", "also delete the selected keys that did not exist then; implies --overwrite");
    public static final Flag WITH_HELD =
            Flag.bool("with-held", "also change keys on a living lease, which may take a lock from its holder");
    public static final Flag WHILE_CONTROLLERS_RUN = Flag.bool(
            "while-controllers-run",
            "do not wait for kube-controller-manager to stop, which may delete objects again or run a job twice");
}
