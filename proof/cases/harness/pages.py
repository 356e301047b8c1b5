"""The checksums of a database's pages, as docs/formats/database.md describes them."""

import struct

PAGE = 4096
LEAF = 2


def crc32c(data: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ 0x82F63B78 * (crc & 1)
    return crc ^ 0xFFFFFFFF


def forged(file: bytes, old: bytes, new: bytes) -> bytes:
    """Replaces bytes by as many others, and makes the checksums of their leaves match again."""
    result = bytearray(file.replace(old, new))
    for start in range(0, len(file), PAGE):
        number, flags, count = struct.unpack_from("<QHH", file, start)
        if number != start // PAGE or flags != LEAF or count == 0 or file[start + 20] % 16 == 0:
            continue
        gap = start + 16 + 16 * count
        end = gap - 16 + sum(struct.unpack_from("<III", file, gap - 12))
        if result[start:end] != file[start:end]:
            struct.pack_into("<I", result, gap, crc32c(bytes(result[start:gap] + result[gap + 4 : end])))
    return bytes(result)
