"""The program can throw an exception from every function.  The unwinder finds functions in a sorted table
(.eh_frame_hdr).  Sometimes the compiler creates an empty function at the address of the next one.  lld 14 then
omits the next one from the table, and the program aborts when that function throws."""
import pathlib
import struct

from harness import JOTCHAIN


def section(file, wanted):
    """Address and bytes of a section of a 64-bit little-endian ELF file."""
    offset, = struct.unpack_from("<Q", file, 40)
    size, count, names = struct.unpack_from("<HHH", file, 58)
    headers = [struct.unpack_from("<IIQQQQ", file, offset + i * size) for i in range(count)]
    for name, _, _, address, start, length in headers:
        at = headers[names][4] + name
        if file[at:file.index(b"\0", at)].decode() == wanted:
            return address, file[start:start + length]
    raise AssertionError(f"no section {wanted}")


def hidden_functions(path):
    file = path.read_bytes()
    base, header = section(file, ".eh_frame_hdr")
    frames_at, frames = section(file, ".eh_frame")
    assert header[:4] == b"\x01\x1b\x03\x3b", header[:4]  # relative addresses of 4 bytes
    count, = struct.unpack_from("<I", header, 8)
    table = [struct.unpack_from("<ii", header, 12 + 8 * i) for i in range(count)]
    length = {}  # bytes of the function in the table, by address
    for function, frame in table:
        size, = struct.unpack_from("<I", frames, base + frame - frames_at + 12)
        length[base + function] = size  # if there are several, the unwinder finds the last one
    hidden, at = [], 0
    while at + 4 <= len(frames):
        size, cie = struct.unpack_from("<II", frames, at) if at + 8 <= len(frames) else (0, 0)
        if size and cie:  # a function; otherwise a common entry (CIE) or the end
            start, bytes_ = struct.unpack_from("<iI", frames, at + 8)
            start += frames_at + at + 8
            if bytes_ and not length.get(start):
                hidden.append(hex(start))
        at += 4 + size
    assert count > 1000, count
    return hidden


for program in (pathlib.Path(JOTCHAIN), pathlib.Path(JOTCHAIN).with_name("jotchain-sim")):
    if program.exists():
        assert not (hidden := hidden_functions(program)), (program, hidden)
