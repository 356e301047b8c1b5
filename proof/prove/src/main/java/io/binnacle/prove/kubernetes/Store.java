package io.binnacle.prove.kubernetes;

import java.util.Locale;

/** The program that a member runs. */
enum Store {
    BINNACLE,
    ETCD;

    /** kubeadm's configuration for stacked members of this kind. The example ends with the choice of our image. */
    String stacked(Site site) {
        String example = site.configuration("stacked");
        return this == BINNACLE ? example : example.substring(0, example.indexOf("\netcd:") + 1);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
