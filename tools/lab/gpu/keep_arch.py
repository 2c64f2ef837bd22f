#!/usr/bin/env python3
"""Copies a CUDA library with the machine code of some architectures only, which compresses to a sixth.

    keep_arch.py IN OUT 90[,80...]

The file keeps its length and layout: what is left out of the section .nv_fatbin becomes zeros. Needs readelf (binutils).
"""
import re
import shutil
import struct
import subprocess
import sys

CONTAINER = 0xBA55ED50  # first word of a container of code for several architectures


def section(path, name):
    """Where a section lies in the file, and its length."""
    table = subprocess.run(["readelf", "-SW", path], capture_output=True, text=True, check=True).stdout
    found = re.search(r"\]\s+" + re.escape(name) + r"\s+\S+\s+[0-9a-f]+\s+([0-9a-f]+)\s+([0-9a-f]+)", table)
    return int(found[1], 16), int(found[2], 16)


def keep(code, wanted):
    """Moves the wanted entries of every container to its front. Returns how many were kept and left out."""
    at = kept = left_out = 0
    while at + 16 <= len(code):
        magic, _, header, length = struct.unpack_from("<IHHQ", code, at)
        if magic != CONTAINER:
            at += 8
            continue
        entry, end, parts = at + header, at + header + length, []
        while entry + 64 <= end:
            _, _, entry_header, entry_length = struct.unpack_from("<HHIQ", code, entry)
            (architecture,) = struct.unpack_from("<I", code, entry + 28)
            if architecture in wanted:
                parts.append(bytes(code[entry:entry + entry_header + entry_length]))
            else:
                left_out += 1
            entry += entry_header + entry_length
        kept += len(parts)
        body = b"".join(parts)
        struct.pack_into("<Q", code, at + 8, len(body))
        code[at + header:end] = body + bytes(length - len(body))
        at = (end + 7) // 8 * 8
    return kept, left_out


source, target, wanted = sys.argv[1], sys.argv[2], set(map(int, sys.argv[3].split(",")))
shutil.copyfile(source, target)
offset, length = section(source, ".nv_fatbin")
with open(target, "r+b") as library:
    library.seek(offset)
    code = bytearray(library.read(length))
    kept, left_out = keep(code, wanted)
    library.seek(offset)
    library.write(code)
print(f"{target}: {kept} entries kept, {left_out} left out", file=sys.stderr)
if not kept:
    sys.exit(f"{source} has no code for {sys.argv[3]}")
