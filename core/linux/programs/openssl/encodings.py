"""The commands for Base64, hashes, random bytes and password hashes."""

import binascii
import hashlib
import hmac
from base64 import b64decode, b64encode

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.limits import BYTES_PER_UNIT
from core.linux.programs.openssl.invocation import Invocation, OpensslError, new_random
from core.linux.programs.servers.passwords import DIGITS, md5_hash

DIGESTS = {"md5": "MD5", "sha1": "SHA1", "sha256": "SHA2-256", "sha384": "SHA2-384", "sha512": "SHA2-512"}
RANDOM_MAX = 1 << 20  # bytes
LINE = 64  # characters of Base64


def base64(call: Invocation) -> None:
    """Run `base64` or `enc`, which copies its input unless an option selects Base64."""
    options = call.options
    data = to_bytes(call.read(options.get("in")))
    if call.name == "enc" and "a" not in options and "base64" not in options:
        call.write(from_bytes(data))
    elif "d" not in options:
        call.write(b64encode(data).decode() if "A" in options else _base64_lines(data))
    else:
        try:
            call.write(from_bytes(b64decode(data)))
        except binascii.Error:
            raise OpensslError("error reading input file") from None


def digest(call: Invocation) -> None:
    """Hash files or standard input."""
    options, output = call.options, ""
    name = next((each for each in DIGESTS if each == call.name or each in options), "sha256")
    for path in options.operands or [""]:
        data, label = to_bytes(call.read(path)), DIGESTS[name]
        call.system.work(len(data) // BYTES_PER_UNIT)
        if "hmac" in options:
            value = hmac.digest(to_bytes(options.get("hmac")), data, name)
            label = f"HMAC-{label}" if path else label
        else:
            value = hashlib.new(name, data, usedforsecurity=False).digest()
        if "binary" in options:
            output += from_bytes(value)
        elif "r" in options:
            output += f"{value.hex()} *{path or 'stdin'}\n"
        else:
            output += f"{label}({path or 'stdin'})= {value.hex()}\n"
    call.write(output)


def rand(call: Invocation) -> None:
    """Write random bytes."""
    count = call.number("".join(call.options.operands) or "0")
    if count > RANDOM_MAX:
        call.system.not_simulated("more than 1 MiB of random bytes")
    data = new_random(call.system).randbytes(count)
    if "hex" in call.options:
        call.write(f"{data.hex()}\n")
    else:
        call.write(_base64_lines(data) if "base64" in call.options else from_bytes(data))


def passwd(call: Invocation) -> None:
    """Print the MD5 hash of each password."""
    system, options = call.system, call.options
    passwords = call.read("").removesuffix("\n").split("\n") if "stdin" in options else options.operands
    if not passwords:
        if (typed := ask_password(system, "Password: ", "Verifying - Password: ")) is None:
            raise OpensslError("Verify failure")
        passwords = [typed]
    for password in passwords:
        salt = options.get("salt") or new_salt(system)
        system.print(md5_hash(system, password, "apr1" if "apr1" in options else "1", salt))


def ask_password(system: System, *prompts: str) -> str | None:
    """Read a line after each prompt. Return None unless they are the same."""
    lines = set()
    for prompt in prompts:
        system.write(prompt, 2)
        lines.add(system.read_line())
    return lines.pop().rstrip("\r\n") if len(lines) == 1 and "" not in lines else None


def new_salt(system: System) -> str:
    """Return a salt for an MD5 password hash."""
    return "".join(new_random(system).choices(DIGITS, k=8))


def _base64_lines(data: bytes) -> str:
    text = b64encode(data).decode()
    return "".join(f"{text[start : start + LINE]}\n" for start in range(0, len(text), LINE))
