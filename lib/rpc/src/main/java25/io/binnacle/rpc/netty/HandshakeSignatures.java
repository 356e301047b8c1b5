package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * Makes BoringSSL accept the handshake signatures that Go accepts. By default it leaves out P-521 and Ed25519.
 *
 * <p>BoringSSL has a public function for this. Netty's library contains it, but neither binds nor exports it. Its
 * address follows from the library's symbol table, and is used only if the code there is that of the file. Thread-safe.
 */
@SuppressWarnings("restricted") // this class exists for native access; the launcher grants it
final class HandshakeSignatures {

    private static final String EXPORTED = "JNI_OnLoad_netty_tcnative";
    private static final String SETTER = "SSL_set_verify_algorithm_prefs";

    /** RFC 8446 §4.2.3: ECDSA, RSA-PSS and RSA PKCS #1, each with three digests, and Ed25519. */
    private static final short[] SCHEMES = {0x403, 0x804, 0x401, 0x503, 0x805, 0x501, 0x603, 0x806, 0x601, 0x807};

    private static final MemorySegment LIST = Arena.global().allocateFrom(ValueLayout.JAVA_SHORT, SCHEMES);
    private static final @Nullable MethodHandle SET = OpenSsl.isAvailable() ? link() : null;

    private HandshakeSignatures() {}

    /** Whether BoringSSL is loaded and its schemes can be set. */
    static boolean areSettable() {
        return SET != null;
    }

    /** Call before the handshake begins. */
    static void set(ReferenceCountedOpenSslEngine engine) {
        int result;
        try {
            result = (int) Check.present(SET).invokeExact(engine.sslPointer(), LIST.address(), (long) SCHEMES.length);
        } catch (Throwable impossible) {
            throw new IllegalStateException("cannot call " + SETTER, impossible);
        }
        Check.that(result == 1, "BoringSSL refuses the signature schemes");
    }

    /** The symbols of the library that is shipped for this processor; null if there is none. */
    private static @Nullable SymbolTable shipped() {
        String name = "/META-INF/native/libnetty_tcnative_linux_" + PlatformDependent.normalizedArch() + ".so";
        try (InputStream library = OpenSsl.class.getResourceAsStream(name)) {
            return library == null ? null : new SymbolTable(library.readAllBytes());
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read " + name, unreadable);
        }
    }

    private static @Nullable MethodHandle link() {
        SymbolTable symbols = shipped();
        MemorySegment loaded = SymbolLookup.loaderLookup().find(EXPORTED).orElse(null);
        if (symbols == null || loaded == null) return null;
        SymbolTable.Function exported = symbols.find(EXPORTED).orElse(null);
        SymbolTable.Function setter = symbols.find(SETTER).orElse(null);
        // Netty prefers a library on java.library.path, in which the other address may not even be mapped.
        if (exported == null || setter == null || !holds(loaded, exported)) return null;
        MemorySegment address = MemorySegment.ofAddress(loaded.address() - exported.address() + setter.address());
        if (!holds(address, setter)) return null;
        ValueLayout word = ValueLayout.JAVA_LONG;
        return Linker.nativeLinker()
                .downcallHandle(address, FunctionDescriptor.of(ValueLayout.JAVA_INT, word, word, word));
    }

    private static boolean holds(MemorySegment address, SymbolTable.Function function) {
        return address.reinterpret(function.code().remaining()).asByteBuffer().equals(function.code());
    }
}
