package io.binnacle.base.status;

/**
 * One thing that is wrong.
 *
 * @param verdict what it alone makes of the cluster
 * @param text what, where, and what to do; for people, so its words may change
 */
public record Finding(Verdict verdict, String text) {}
