package io.binnacle.client.dns;

/**
 * The location of one server for a service.
 *
 * @param priority lower values are tried first
 * @param weight the relative share among records with the same priority
 * @param target the host name, with a trailing dot
 */
public record SrvRecord(int priority, int weight, int port, String target) {

    /** The host name without the trailing dot. */
    public String host() {
        return DomainName.relative(target);
    }
}
