package io.binnacle.rpc.netty;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The symbol table of a 64-bit little-endian shared library (System V ABI, chapter 4). Immutable. */
final class SymbolTable {

    // Offsets and sizes in the file header, a section header and a symbol.
    private static final int E_SHOFF = 0x28;
    private static final int E_SHNUM = 0x3c;
    private static final int SECTION_BYTES = 64;
    private static final int SH_TYPE = 4;
    private static final int SH_ADDR = 0x10;
    private static final int SH_OFFSET = 0x18;
    private static final int SH_SIZE = 0x20;
    private static final int SH_LINK = 0x28;
    private static final int SYMBOL_BYTES = 24;
    private static final int ST_SHNDX = 6;
    private static final int ST_VALUE = 8;
    private static final int ST_SIZE = 16;

    private static final int SHT_SYMTAB = 2;

    private final ByteBuffer file;

    /**
     * A function, exported or not.
     *
     * @param address relative to where the library is loaded
     */
    record Function(long address, ByteBuffer code) {}

    SymbolTable(byte[] library) {
        file = ByteBuffer.wrap(library).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Finds nothing in a stripped library. */
    Optional<Function> find(String name) {
        byte[] wanted = (name + '\0').getBytes(StandardCharsets.US_ASCII);
        for (int index = 0; index < file.getShort(E_SHNUM); index++) {
            int table = section(index);
            if (file.getInt(table + SH_TYPE) != SHT_SYMTAB) continue;
            int names = number(section(file.getInt(table + SH_LINK)) + SH_OFFSET);
            int first = number(table + SH_OFFSET);
            int end = first + number(table + SH_SIZE);
            for (int symbol = first; symbol < end; symbol += SYMBOL_BYTES) {
                int at = names + file.getInt(symbol);
                if (Arrays.equals(file.array(), at, at + wanted.length, wanted, 0, wanted.length)) {
                    return Optional.of(function(symbol));
                }
            }
        }
        return Optional.empty();
    }

    private Function function(int symbol) {
        int section = section(file.getShort(symbol + ST_SHNDX));
        int address = number(symbol + ST_VALUE);
        int offset = number(section + SH_OFFSET) + address - number(section + SH_ADDR);
        return new Function(address, file.slice(offset, number(symbol + ST_SIZE)));
    }

    private int section(int index) {
        return number(E_SHOFF) + index * SECTION_BYTES;
    }

    private int number(int at) {
        return Math.toIntExact(file.getLong(at));
    }
}
