"""The POSIX shell, as BusyBox's ash, dash and bash behave.

Start with: `state.py`.
"""

PROGRAMS: dict[str, str] = {
    "sh": "main:sh",
    "ash": "main:ash",
    "dash": "main:dash",
    "bash": "main:bash",
    **dict.fromkeys(("echo", "printf", "test", "[", "[[", "true", "false", "pwd", "kill"), "executables:main"),
}
