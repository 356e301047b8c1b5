package io.binnacle.cloud;

import io.binnacle.base.Check;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoreContract;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;

/** A program that writes and reads an object of one full part, and one of 128 MiB. */
final class LargeTransfer {
    private LargeTransfer() {}

    /** Takes the provider, the endpoint and the bucket. */
    public static void main(String[] arguments) throws IOException {
        try (var setup = new StoreSetup(Path.of("").toAbsolutePath())) {
            setup.variables.putAll(System.getenv());
            setup.container = arguments[2];
            ObjectStore store = setup.open(Provider.valueOf(arguments[0]), arguments[1], "p");
            byte[] block = StoreContract.noise(1 << 20);
            for (int blocks : new int[] {12, 128}) {
                store.create("a", out -> {
                    for (int i = 0; i < blocks; i++) out.write(block);
                });
                try (InputStream in = store.read("a", 0)) {
                    for (int i = 0; i < blocks; i++) {
                        Check.that(Arrays.equals(in.readNBytes(block.length), block), "a block differs");
                    }
                    Check.that(in.read() < 0, "the object is too long");
                }
                store.delete("a");
            }
        }
    }
}
