package io.binnacle.toolkit.store;

import io.binnacle.cloud.Provider;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A store given as a URL, such as {@code s3://bucket/prefix}, or as a folder's name.
 *
 * @param provider null for a folder
 * @param container the bucket or folder
 * @param path within the bucket, as written
 * @param endpoint the service that the URL names, or empty
 */
record StoreUrl(@Nullable Provider provider, String container, String path, String endpoint) {
    private static final Pattern SCHEME = Pattern.compile("(?s)([A-Za-z][A-Za-z0-9+.-]*):(//)?(.*)");
    private static final Pattern AZURE_HOST = Pattern.compile("[a-z0-9]+\\.blob\\.core\\.[a-z.]+");
    /** Names that a shell, scp or Windows would interpret: {@code ~/a}, {@code $HOME/a}, {@code host:/a}, quotes. */
    private static final Pattern NOT_PLAIN = Pattern.compile("[~$%\"'\\\\\\s]|[^/]*:");
    /** Each provider's name is a scheme too. */
    private static final Map<String, Provider> OTHER_SCHEMES =
            Map.of("gs", Provider.GCS, "az", Provider.ABS, "azure", Provider.ABS, "azblob", Provider.ABS);

    /** Whether the text is meant as a URL. A folder named {@code s3:} is a slip, unless it comes after {@code ./}. */
    static boolean isUrl(String text) {
        Matcher url = SCHEME.matcher(text);
        if (!url.matches()) return false;
        return url.group(2) != null || url.group(1).matches("(?i)file|https?") || provider(url.group(1)) != null;
    }

    /** The folder with this name. One that does not look like a local path is used only if it exists already. */
    static Path folder(String name, Console console) throws IOException {
        Path folder = console.file(name);
        if (Path.of(name).isAbsolute() || !NOT_PLAIN.matcher(name).lookingAt() || Files.exists(folder)) return folder;
        String home = console.environment().getOrDefault("HOME", "");
        if (!home.isEmpty() && (name + "/").startsWith("~/")) return console.file(home + name.substring(1));
        throw new IOException(
                "the store's name does not look like a local folder: write its full path, mount a remote folder first,"
                        + " or begin with ./ if it is meant as it stands");
    }

    private static @Nullable Provider provider(String scheme) {
        return Provider.named(scheme).orElse(OTHER_SCHEMES.get(scheme.toLowerCase(Locale.ROOT)));
    }

    /** An error names the flag and does not quote the URL, which may hold a secret. */
    static StoreUrl parse(String flag, String text) throws CommandFailure {
        Matcher url = SCHEME.matcher(text);
        if (!isUrl(text) || !url.matches()) return new StoreUrl(null, text, "", "");
        Provider provider = provider(url.group(1));
        if (provider == null) return encoded(flag, text);
        String[] parts = url.group(3).split("/", 2);
        if (url.group(2) == null || parts[0].isEmpty()) throw unknown(flag);
        if (parts[0].contains("@") || text.contains("?")) throw withOptions(flag);
        return new StoreUrl(provider, parts[0], parts.length > 1 ? parts[1] : "", "");
    }

    /**
     * Parses a {@code file:} or Azure {@code https:} URL. Only these are percent-decoded, because the providers' tools
     * take the path in a URL such as {@code s3://} literally.
     */
    private static StoreUrl encoded(String flag, String text) throws CommandFailure {
        URI url;
        try {
            url = new URI(text.replace(" ", "%20"));
        } catch (URISyntaxException e) {
            throw unknown(flag);
        }
        if (url.getUserInfo() != null || url.getQuery() != null || url.getFragment() != null) throw withOptions(flag);
        if (url.isOpaque() || url.getPath().isEmpty()) throw unknown(flag);
        String host = url.getAuthority() == null ? "" : url.getAuthority();
        if (url.getScheme().equalsIgnoreCase("file") && host.matches("|localhost")) {
            return new StoreUrl(null, url.getPath(), "", "");
        }
        if (!url.getScheme().equalsIgnoreCase("https")
                || !AZURE_HOST.matcher(host).matches()) {
            throw unknown(flag);
        }
        String[] parts = url.getPath().split("/", 3);
        return new StoreUrl(Provider.ABS, parts[1], parts.length > 2 ? parts[2] : "", "https://" + host);
    }

    private static CommandFailure unknown(String flag) {
        return Options.invalid(flag + " must be a folder, file:///FOLDER or SCHEME://BUCKET/PREFIX with the scheme"
                + " s3, gs, az, swift, oss, ecs or ocs; a server's address belongs in --store-endpoint-override");
    }

    private static CommandFailure withOptions(String flag) {
        return Options.invalid(flag + " cannot hold a login or options: give them as flags or variables");
    }
}
