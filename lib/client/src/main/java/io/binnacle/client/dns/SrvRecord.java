package io.binnacle.client.dns;

/**
 * Where one server of a service is.
 *
 * @param priority those with the lowest are asked first
 * @param weight its share among those of one priority
 * @param target the host's name, with the dot at its end
 */
public record SrvRecord(int priority, int weight, int port, String target) {

    /** The host's name without the dot at its end. */
    public String host() {
        return target.endsWith(".") ? target.substring(0, target.length() - 1) : target;
    }
}
