"""set, shopt, shift and getopts."""

from core.linux.programs.shell import variables
from core.linux.programs.shell.builtins.arguments import check_name, natural, split_options
from core.linux.programs.shell.flavors import (
    ASH,
    BAD_OPTION,
    BASH,
    BASH_OPTIONS,
    DASH,
    ENDS_COMMAND,
    OPTIONS,
    Message,
    NotSimulatedError,
    ShellError,
    names,
)
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.escapes import quoted_if_needed, single_quoted

BAD_NAME = Message("illegal option -o {}", "Illegal option -o {}", "{}: invalid option name")
LACKING = names("b I V notify ignoreeof vi emacs nolog posix history physical privileged")
SHOPT = names("dotglob expand_aliases inherit_errexit nocasematch nullglob extglob")
UNKNOWN_OPTION = Message("Illegal option -{1}", "Illegal option -{1}", "{0}: illegal option -- {1}")
NO_VALUE = Message("No arg for -{1} option", "No arg for -{1} option", "{0}: option requires an argument -- {1}")


def _letters(shell: Shell) -> dict[str, str]:
    return OPTIONS | {BASH: BASH_OPTIONS, ASH: {"E": "errtrace"}}.get(shell.flavor, {})


def parse_options(shell: Shell, arguments: list[str], others: str = "") -> tuple[list[str] | None, str]:
    """Apply the options of `set`. Return the operands, or None if there are none, and the letters of `others` given."""
    words, given, letters = arguments[::-1], "", _letters(shell)
    known = [*letters.values(), *["pipefail"] * (shell.flavor != DASH)]
    while words and words[-1][:1] in ("-", "+"):
        word = words.pop()
        if word in ("-", "--"):
            return words[::-1] if words or word == "--" else None, given
        for letter in word[1:]:
            if letter in others:
                given += letter
            elif letter == "o" and not words:
                _list_options(shell, known, as_commands=word[0] == "+")
            elif (name := words.pop() if letter == "o" else letters.get(letter, letter)) in known:
                shell.set_option(name, word[0] == "-")
            elif name in LACKING:
                raise NotSimulatedError(f"the shell option {name}")
            elif letter == "o":
                effect = (1, ENDS_COMMAND) if shell.flavor == ASH else (2,)
                raise ShellError(BAD_NAME.of(shell.flavor, name), *effect)
            else:
                raise ShellError(BAD_OPTION.of(shell.flavor, word[0] + letter), 2)
    return words[::-1] or None, given


def _list_options(shell: Shell, known: list[str], *, as_commands: bool) -> None:
    for name in sorted(known) if shell.flavor == BASH else known:
        is_on = name in shell.options
        row = f"{name:15}{chr(9) if shell.flavor == BASH else ' '}{'on' if is_on else 'off'}"
        shell.write(f"set {'-' if is_on else '+'}o {name}\n" if as_commands else f"{row}\n")


def set_(shell: Shell, arguments: list[str]) -> int:
    """Set options and positional parameters, or list the variables."""
    if not arguments:
        quote = quoted_if_needed if shell.flavor == BASH else single_quoted
        values = ((name, variables.get(shell, name)) for name in variables.all_names(shell))
        shell.write("".join(f"{name}={quote(value)}\n" for name, value in values if value is not None))
    elif (operands := parse_options(shell, arguments)[0]) is not None:
        shell.arguments = operands
    return 0


def shopt(shell: Shell, arguments: list[str]) -> int:
    """Set or show options of bash. An extended pattern is refused where it is used."""
    options, operands = split_options(shell, arguments, "suq", "op")
    for name in operands or sorted(SHOPT):
        if name not in SHOPT:
            raise NotSimulatedError(f"the shell option {name}")
        if "s" in options or "u" in options:
            shell.set_option(name, "s" in options)
        elif "q" not in options:
            shell.write(f"{name:15}\t{'on' if name in shell.options else 'off'}\n")
    return int("u" not in options and not all(name in shell.options for name in operands))


def shift(shell: Shell, arguments: list[str]) -> int:
    """Drop the first positional parameters."""
    count = natural(shell, arguments[0]) if arguments else 1
    if count > len(shell.arguments):
        if shell.flavor == DASH:
            raise ShellError("can't shift that many")
        return 1
    shell.system.work(len(shell.arguments) >> 10)
    shell.arguments = shell.arguments[count:]
    return 0


def getopts(shell: Shell, arguments: list[str]) -> int:
    """Read the next option."""
    if len(arguments) < 2:
        raise ShellError("Usage: getopts optstring var [arg...]", 2)
    known, name, words = arguments[0], check_name(shell, arguments[1]), arguments[2:] or shell.arguments
    index, offset = max(natural(shell, variables.get(shell, "OPTIND") or "1"), 1), shell.option_offset or 1
    word = words[index - 1] if index <= len(words) else ""
    if not word.startswith("-") or word == "--" or offset >= len(word):
        variables.assign(shell, "OPTIND", str(index + (word == "--")))
        variables.assign(shell, name, "?")
        return 1
    letter, rest, value, problem = word[offset], word[offset + 1 :], None, None
    if letter == ":" or letter not in known:
        problem = UNKNOWN_OPTION
    elif f"{letter}:" in known:
        if rest or index < len(words):
            value, index, rest = rest or words[index], index + (not rest), ""
        else:
            problem = NO_VALUE
    if problem and known.startswith(":"):
        letter, value = ":" if problem is NO_VALUE else "?", letter
    elif problem:
        shell.write_error(problem.of(shell.flavor, shell.name, letter) + "\n")
        letter = "?"
    variables.assign(shell, "OPTIND", str(index + (not rest)))
    variables.store(shell, "OPTARG", "" if value is None and not problem and shell.flavor != BASH else value)
    variables.assign(shell, name, letter)
    shell.option_offset = offset + 1 if rest else 0
    return 0
