"""htpasswd, which maintains the password files of HTTP basic authentication."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.openssl.encodings import ask_password, new_salt
from core.linux.programs.options import Options, fail, parse
from core.linux.programs.servers.passwords import is_password, md5_hash, sha1_hash

SYNTAX, MISMATCH, BAD_USER = 2, 3, 6  # exit statuses
USAGE = "Usage: htpasswd [-cimsDv] FILE USER | -b [-cmsv] FILE USER PASSWORD | -n[b] USER [PASSWORD]"


def main(system: System) -> int:
    """Print, add, replace, verify or delete a user's entry."""
    options = parse(system, "cnbimsDv", permute=False)
    operands = ["", *options.operands] if "n" in options else options.operands
    if len(operands) != 2 + ("b" in options) or sum(each in options for each in "cnvD") > 1:
        system.print(USAGE, 2)
        return SYNTAX
    path, user = operands[:2]
    if ":" in user:
        fail(system, "username contains illegal character ':'", BAD_USER)
    if "n" in options:
        system.print(f"{user}:{_hash(system, options)}\n")
        return 0
    lines = [] if "c" in options else _read(system, path)
    index = next((index for index, line in enumerate(lines) if line.startswith(f"{user}:")), len(lines))
    if index == len(lines) and ("v" in options or "D" in options):
        system.print(f"User {user} not found", 2)
        return BAD_USER if "v" in options else 0
    if "v" in options:
        return _verify(system, options, *lines[index].split(":")[:2])
    action = "Deleting" if "D" in options else "Adding" if index == len(lines) else "Updating"
    lines[index : index + 1] = [] if "D" in options else [f"{user}:{_hash(system, options)}"]
    try:
        system.write_file(path, "".join(f"{line}\n" for line in lines))
    except SystemCallError:
        fail(system, f"cannot create file {path}")
    system.print(f"{action} password for user {user}", 2)
    return 0


def _read(system: System, path: str) -> list[str]:
    try:
        return list(filter(None, system.read_file(path).split("\n")))
    except SystemCallError:
        fail(system, f"cannot modify file {path}; use '-c' to create it")


def _password(system: System, options: Options, *prompts: str) -> str:
    if "b" in options:
        return options.operands[-1]
    if "i" in options:
        return system.read_line().rstrip("\r\n")
    if (typed := ask_password(system, *prompts)) is None:
        fail(system, "password verification error", MISMATCH)
    return typed


def _hash(system: System, options: Options) -> str:
    password = _password(system, options, "New password: ", "Re-type new password: ")
    return sha1_hash(password) if "s" in options else md5_hash(system, password, "apr1", new_salt(system))


def _verify(system: System, options: Options, user: str, stored: str) -> int:
    is_correct = is_password(system, _password(system, options, "Enter password: "), stored)
    if is_correct is None:
        system.not_simulated("a password hash other than MD5 or SHA-1")
    system.print(f"Password for user {user} correct." if is_correct else "password verification failed", 2)
    return 0 if is_correct else MISMATCH
