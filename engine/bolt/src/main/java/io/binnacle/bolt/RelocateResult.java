package io.binnacle.bolt;

/**
 * The effect of a relocation step once its transaction commits.
 *
 * @param pagesMoved the number of pages moved from above the file's potential end to below it
 * @param endBefore the high-water mark before the step, in pages
 * @param endAfter the high-water mark after dropping trailing free pages
 */
public record RelocateResult(int pagesMoved, long endBefore, long endAfter) {

    /**
     * Whether nothing was moved or dropped, in which case further steps help only after snapshots are closed or data is
     * deleted.
     */
    public boolean finished() {
        return pagesMoved == 0 && endBefore == endAfter;
    }
}
