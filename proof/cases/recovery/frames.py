"""Stores objects as Kubernetes 1.38 does with --storage-compression-config. Importing it starts the member."""
import struct, zlib
from commands import *
def crc32c(data):
    crc = 0xffffffff
    for byte in data:
        crc ^= byte
        for _ in range(8): crc = crc >> 1 ^ (0x82f63b78 if crc & 1 else 0)
    return crc ^ 0xffffffff
def varint(n): return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)
def put_compressed(key, kind, meta, **body):
    plain = thing(kind, key.split('/')[-1], {'annotations': {'note': 'x' * 1100}, **meta}, **body).encode()
    packer = zlib.compressobj(1, wbits=-15); head, rest = b'\0k8s\1', varint(len(plain)) + packer.compress(plain) + packer.flush()
    value = base64.b64encode(head + struct.pack('<I', crc32c(head + rest)) + rest).decode()
    return int(ask(URL + '/v3/kv/put', {'key': b64(key), 'value': value})['header']['revision'])
