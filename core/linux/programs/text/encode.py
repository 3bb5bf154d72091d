"""base64, and the checksum tools such as sha256sum."""

import binascii
import hashlib
import re

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.state import DEVICE
from core.linux.kernel.usage import ONE_CORE
from core.linux.programs.options import fail, parse
from core.linux.programs.text.inputs import Inputs, count_of, is_busybox, join_lines

ENDLESS = ("zero", "full", "random", "urandom")
DIGITS = "A-Za-z0-9+/"
GROUPS = re.compile(f"(?:[{DIGITS}]{{4}}){{1,256}}|[{DIGITS}]{{3}}=|[{DIGITS}]{{2}}==")
NOT_A_DIGIT, GARBAGE = re.compile(f"[^{DIGITS}]"), re.compile(f"[^{DIGITS}=]")
PADDED = re.compile(r"([^=]+)(=*)")


def base64(system: System) -> int:
    """Encode or decode a file."""
    options = parse(system, "diw:", {"decode": "d", "ignore-garbage": "i", "wrap": "w:"})
    width, inputs = count_of(system, options.get("w", "76")), Inputs(system, options.operands[:1])
    for _, fd in inputs:
        data = system.read_all(fd)
        system.work(len(data) // (width or 76) // 64)
        if "d" in options:
            system.work(data.count("=") // 16)
            decode = _decode_as_busybox if is_busybox(system) else _decode_as_gnu
            text, error = decode(GARBAGE.sub("", data) if "i" in options else data.replace("\n", ""))
            system.write(text)
            if error:
                fail(system, error)
            continue
        text = from_bytes(binascii.b2a_base64(to_bytes(data), newline=False))
        system.write(join_lines([text[at : at + width] for at in range(0, len(text), width)]) if width else text)
    return int(inputs.failed)


def _decode_as_gnu(text: str) -> tuple[str, str]:
    """Return every whole byte before the first invalid character, and the error."""
    decoded, position = [], 0
    while found := GROUPS.match(text, position):
        decoded.append(_bytes_of(found[0]))
        position = found.end()
    rest = NOT_A_DIGIT.split(text[position:], maxsplit=1)[0]
    return "".join(decoded) + _bytes_of(rest), "invalid input" if position < len(text) else ""


def _decode_as_busybox(text: str) -> tuple[str, str]:
    """Skip invalid characters and misplaced padding. Return the complete groups, and the error."""
    decoded, rest = [], ""
    for piece, padding in PADDED.findall(text):
        digits = rest + NOT_A_DIGIT.sub("", piece)
        extra = len(digits) % 4
        end = len(digits) if extra >= 2 and extra + len(padding) >= 4 else len(digits) - extra
        decoded.append(_bytes_of(digits[:end]))
        rest = digits[end:]
    return "".join(decoded), "truncated input" if rest else ""


def _bytes_of(digits: str) -> str:
    return from_bytes(binascii.a2b_base64(f"{digits}==")) if len(digits) > 1 else ""


def checksum(system: System) -> int:
    """Print the digest of each file, or check a list of digests with -c."""
    options = parse(system, "c", {"check": "c"})
    inputs, wrong = Inputs(system, options.operands), 0

    def digest(fd: int) -> str:
        if (file := system.describe(fd)) is not None and file.kind == DEVICE and file.path in ENDLESS:
            system.use(cpu_millis=ONE_CORE)  # tutorials use this as a CPU load
            system.sleep(None)
        return hashlib.new(system.process.program.removesuffix("sum"), to_bytes(system.read_all(fd))).hexdigest()

    if "c" not in options:
        for path, fd in inputs:
            system.print(f"{digest(fd)}  {path}")
        return int(inputs.failed)
    lines = inputs.all_lines()
    for line in lines:
        expected, _, path = line.partition(" ")
        path = path.lstrip(" *")
        is_right = [digest(fd) for _, fd in Inputs(system, [path])] == [expected]
        system.print(f"{path}: {'OK' if is_right else 'FAILED'}")
        wrong += not is_right
    if wrong:
        system.error(f"WARNING: {wrong} of {len(lines)} computed checksums did NOT match")
    return int(inputs.failed or wrong > 0)
