package io.binnacle.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The Linux calls that Java does not expose: open-file-description locks, {@code flock}, {@code fallocate}, mappings
 * larger than their file, datagrams to local sockets, thread priorities, and signal dispositions. This is the only
 * class that calls native code. Constants are for linux/x86-64 and linux/aarch64, which share the same values.
 * Load it only if {@code Platform.hasNativeCalls()}. Stateless and thread-safe.
 */
@SuppressWarnings("restricted") // this class exists for native access; the launcher grants it
final class NativeCalls {

    /** Error numbers, asm-generic/errno-base.h and errno.h. */
    private static final int ENOENT = 2;

    private static final int EINTR = 4;
    private static final int EAGAIN = 11;
    private static final int EACCES = 13;
    private static final int EEXIST = 17;
    private static final int ENOSYS = 38;
    private static final int EOPNOTSUPP = 95;

    /** Flags of open(2), asm-generic/fcntl.h. */
    static final int O_RDONLY = 0;

    static final int O_RDWR = 2;
    static final int O_CREAT = 0x40;
    static final int O_EXCL = 0x80;
    static final int O_TRUNC = 0x200;
    private static final int O_CLOEXEC = 0x80000;

    private static final int F_OFD_SETLK = 37;
    private static final short F_WRLCK = 1;
    private static final short SEEK_SET = 0;
    /** {@code struct flock}: short type, short whence, 4 bytes padding, long start, long length, int pid, padding. */
    private static final long FLOCK_BYTES = 32;

    private static final int LOCK_SH = 1;
    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;

    private static final int PROT_READ = 1;
    private static final int MAP_SHARED = 1;
    private static final int MAP_NORESERVE = 0x4000;
    private static final long MAP_FAILED = -1;

    /** Advice for madvise(2). posix_fadvise(2) has the same numbers for the first three. */
    static final int RANDOM = 1;

    static final int WILL_NEED = 3;
    static final int DONT_NEED = 4;
    static final int POPULATE_READ = 22;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final Linker.Option CAPTURE = Linker.Option.captureCallState("errno");

    // Each distinct call signature adds tens of milliseconds to startup, while reusing one is free, so all calls share
    // a single signature. An integer or pointer takes one register regardless of width, and registers that a function
    // does not read are harmless (System V AMD64 ABI §3.2.3, AAPCS64 §6.8). An int result is in the lower half. open
    // and fcntl are variadic, but on both platforms that affects only floating-point arguments.
    private static final FunctionDescriptor SIX_WORDS = FunctionDescriptor.of(LONG, LONG, LONG, LONG, LONG, LONG, LONG);

    private static final MethodHandle OPEN = function("open");
    private static final MethodHandle FCNTL = function("fcntl");
    private static final MethodHandle CLOSE = function("close");
    private static final MethodHandle FLOCK = function("flock");
    private static final MethodHandle FALLOCATE = function("fallocate");
    private static final MethodHandle MMAP = function("mmap");
    private static final MethodHandle MUNMAP = function("munmap");
    private static final MethodHandle MADVISE = function("madvise");
    private static final MethodHandle FADVISE = function("posix_fadvise");
    private static final MethodHandle MINCORE = function("mincore");
    private static final MethodHandle STRERROR = function("strerror");

    private NativeCalls() {}

    private static MethodHandle function(String name) {
        return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), SIX_WORDS, CAPTURE);
    }

    /** What a function has returned. The error number means something only after a failure. */
    private record Result(long value, int errno) {

        /** For the functions that return an int, and -1 on failure. */
        boolean failed() {
            return (int) value < 0;
        }

        int orThrow(String operation) throws IOException {
            if (failed()) throw new IOException(operation + ": " + text(errno));
            return (int) value;
        }
    }

    private static Result call(MethodHandle function, long... arguments) {
        long[] words = Arrays.copyOf(arguments, 5);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(STATE);
            long value = (long) function.invokeExact(state, words[0], words[1], words[2], words[3], words[4], 0L);
            return new Result(value, state.get(ValueLayout.JAVA_INT, ERRNO_OFFSET));
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable impossible) { // method handles declare it, but a native function throws nothing
            throw new IllegalStateException(impossible);
        }
    }

    /** Repeats a call for as long as a signal interrupts it. */
    private static Result callToEnd(MethodHandle function, long... arguments) {
        Result result;
        do {
            result = call(function, arguments);
        } while (result.failed() && result.errno() == EINTR);
        return result;
    }

    /** {@code open(2)} with close-on-exec. The caller must {@link #close} the descriptor. */
    static int open(Path path, int flags, int mode) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Result opened = callToEnd(OPEN, arena.allocateFrom(path.toString()).address(), flags | O_CLOEXEC, mode);
            if (!opened.failed()) return (int) opened.value();
            throw switch (opened.errno()) {
                case ENOENT -> new NoSuchFileException(path.toString(), null, "open: " + text(ENOENT));
                case EEXIST -> new FileAlreadyExistsException(path.toString(), null, "create: " + text(EEXIST));
                default -> failure("open", path, opened.errno());
            };
        }
    }

    static void close(int descriptor, Path path) throws IOException {
        // Linux releases the descriptor regardless of the result, so close is never retried.
        Result closed = call(CLOSE, descriptor);
        if (closed.failed() && closed.errno() != EINTR) throw failure("close", path, closed.errno());
    }

    /** Locks the whole file for this open file description, without blocking; returns false if another holds it. */
    static boolean tryDescriptionLock(int descriptor, Path path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment whole = arena.allocate(FLOCK_BYTES, 8); // start 0, length 0: the whole file
            whole.set(ValueLayout.JAVA_SHORT, 0, F_WRLCK);
            whole.set(ValueLayout.JAVA_SHORT, 2, SEEK_SET);
            return isLocked(callToEnd(FCNTL, descriptor, F_OFD_SETLK, whole.address()), path);
        }
    }

    /** {@code flock(2)} without blocking; returns false if a conflicting lock is held. */
    static boolean tryFlock(int descriptor, boolean shared, Path path) throws IOException {
        return isLocked(callToEnd(FLOCK, descriptor, (shared ? LOCK_SH : LOCK_EX) | LOCK_NB), path);
    }

    private static boolean isLocked(Result locked, Path path) throws IOException {
        if (!locked.failed()) return true;
        if (locked.errno() == EAGAIN || locked.errno() == EACCES) return false;
        throw failure("lock", path, locked.errno());
    }

    /**
     * Reserves blocks up to {@code length}, extending the file; returns false if the file system does not support this.
     */
    static boolean allocate(int descriptor, long length, Path path) throws IOException {
        Result allocated = callToEnd(FALLOCATE, descriptor, 0, 0, length);
        if (!allocated.failed()) return true;
        if (allocated.errno() == EOPNOTSUPP || allocated.errno() == ENOSYS) return false;
        throw failure("allocate", path, allocated.errno());
    }

    /**
     * Maps {@code length} bytes of the file read-only, which may exceed its current size. Pages past the end fault
     * until the file grows to cover them. Unmapped when the arena is closed.
     */
    static MemorySegment map(int descriptor, long length, Arena arena, Path path) throws IOException {
        Result mapped = call(MMAP, 0, length, PROT_READ, MAP_SHARED | MAP_NORESERVE, descriptor);
        if (mapped.value() == MAP_FAILED) throw failure("map " + length + " bytes", path, mapped.errno());
        return MemorySegment.ofAddress(mapped.value())
                .reinterpret(length, arena, mapping -> unmap(mapping.address(), length))
                .asReadOnly();
    }

    static int pageBytes() {
        return (int) call(function("getpagesize")).value();
    }

    /** Advises the OS on a part of a mapping. If the advice is ignored, only performance suffers. */
    static void advise(MemorySegment mapped, int advice) {
        call(MADVISE, mapped.address(), mapped.byteSize(), advice);
    }

    /** The same for a part of a file. */
    static void advise(int descriptor, long offset, long length, int advice) {
        call(FADVISE, descriptor, offset, length, advice);
    }

    /** One bit for each of up to 32 mapped pages, set if the page is in memory or the OS does not say. */
    static int resident(MemorySegment mapped) {
        try (Arena scratch = Arena.ofConfined()) {
            MemorySegment flags = scratch.allocate(Integer.SIZE);
            if (call(MINCORE, mapped.address(), mapped.byteSize(), flags.address())
                    .failed()) return -1;
            byte[] pages = flags.toArray(ValueLayout.JAVA_BYTE);
            int bits = 0;
            for (int page = 0; page < pages.length; page++) bits |= (pages[page] & 1) << page;
            return bits;
        }
    }

    private static void unmap(long address, long length) {
        Result unmapped = call(MUNMAP, address, length);
        if (unmapped.failed()) throw new IllegalStateException("munmap: " + text(unmapped.errno()));
    }

    /** Looked up only when a datagram is sent. */
    private static final class Sockets {
        private static final int AF_UNIX = 1;
        private static final int SOCK_DGRAM = 2;
        private static final int SOCK_CLOEXEC = 0x80000;
        private static final int MSG_NOSIGNAL = 0x4000;
        /** {@code struct sockaddr_un}: short family, then the path. */
        private static final int ADDRESS_BYTES = 110;

        private static final int PATH_OFFSET = 2;

        private static final MethodHandle SOCKET = function("socket");
        private static final MethodHandle CONNECT = function("connect");
        private static final MethodHandle SEND = function("send");

        private Sockets() {}
    }

    /** Sends one datagram to a local socket; an address that begins with {@code @} is abstract. */
    static void sendDatagram(String address, byte[] message) throws IOException {
        byte[] name = address.getBytes(StandardCharsets.UTF_8);
        boolean isAbstract = address.startsWith("@");
        if (isAbstract) name[0] = 0;
        int end = Sockets.PATH_OFFSET + name.length + (isAbstract ? 0 : 1);
        if (end > Sockets.ADDRESS_BYTES) {
            throw new IOException("dial unixgram " + address + ": connect: invalid argument");
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment to = arena.allocate(Sockets.ADDRESS_BYTES, 2);
            to.set(ValueLayout.JAVA_SHORT, 0, (short) Sockets.AF_UNIX);
            MemorySegment.copy(name, 0, to, ValueLayout.JAVA_BYTE, Sockets.PATH_OFFSET, name.length);
            Result opened = call(Sockets.SOCKET, Sockets.AF_UNIX, Sockets.SOCK_DGRAM | Sockets.SOCK_CLOEXEC, 0);
            int socket = opened.orThrow("dial unixgram " + address + ": socket");
            try {
                call(Sockets.CONNECT, socket, to.address(), end).orThrow("dial unixgram " + address + ": connect");
                MemorySegment bytes = arena.allocate(Math.max(1, message.length));
                MemorySegment.copy(message, 0, bytes, ValueLayout.JAVA_BYTE, 0, message.length);
                call(Sockets.SEND, socket, bytes.address(), message.length, Sockets.MSG_NOSIGNAL)
                        .orThrow("write unixgram ->" + address + ": write");
            } finally {
                close(socket, Path.of("socket"));
            }
        }
    }

    /** Looked up only when a priority is changed. */
    private static final class Priorities {
        private static final int PRIO_PROCESS = 0; // on Linux, a single thread
        private static final MethodHandle GET = function("getpriority");
        private static final MethodHandle SET = function("setpriority");

        private Priorities() {}
    }

    /** Sets a thread's nice value to the caller's plus some steps. Linux caps it at 19. */
    static void makeNicer(int thread, int steps, Path path) throws IOException {
        int own = (int) call(Priorities.GET, Priorities.PRIO_PROCESS, 0).value();
        call(Priorities.SET, Priorities.PRIO_PROCESS, thread, (long) own + steps)
                .orThrow("setpriority " + path);
    }

    /** Looked up only when signals are handled. */
    private static final class Signals {
        private static final long SIG_DFL = 0;
        private static final long SIG_IGN = 1;

        private static final MethodHandle SIGNAL = function("signal");
        private static final MethodHandle AT_EXIT = function("__cxa_atexit");

        private Signals() {}
    }

    static void ignoreSignal(int signal) {
        call(Signals.SIGNAL, signal, Signals.SIG_IGN);
    }

    static void defaultSignal(int signal) {
        call(Signals.SIGNAL, signal, Signals.SIG_DFL);
    }

    /** Makes the process terminate by a signal once the rest of {@code exit(3)} processing has finished. */
    static void endBySignal(int signal) {
        defaultSignal(signal);
        atExit("raise", signal);
    }

    /** Makes the process exit with this status, regardless of the argument to {@code exit(3)}. */
    static void endWith(int status) {
        atExit("_exit", status);
    }

    /**
     * Registers a function that the C library calls with this argument on the exiting thread, after Java code has
     * stopped running.
     */
    private static void atExit(String function, int argument) {
        call(Signals.AT_EXIT, LINKER.defaultLookup().findOrThrow(function).address(), argument);
    }

    private static IOException failure(String operation, Path path, int error) {
        return new IOException(operation + " " + path + ": " + text(error));
    }

    private static String text(int error) {
        return MemorySegment.ofAddress(call(STRERROR, error).value())
                .reinterpret(256)
                .getString(0);
    }
}
