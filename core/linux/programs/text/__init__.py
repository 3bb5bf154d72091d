"""Tools that filter text.

Start with: `inputs.py`.
"""

PROGRAMS: dict[str, str] = {
    **dict.fromkeys(("awk", "gawk", "mawk", "nawk"), "awk.main:main"),
    "base64": "encode:base64",
    "cmp": "compare:cmp",
    "column": "column:main",
    "comm": "compare:comm",
    "cut": "cut:main",
    "diff": "compare:diff",
    "expr": "expr:main",
    "fold": "lines:fold",
    **dict.fromkeys(("grep", "egrep", "fgrep"), "grep:main"),
    "head": "head:main",
    "hexdump": "dump:hexdump",
    **dict.fromkeys(("md5sum", "sha1sum", "sha256sum", "sha512sum"), "encode:checksum"),
    "nl": "lines:nl",
    "od": "dump:od",
    "paste": "lines:paste",
    "rev": "lines:rev",
    "sed": "sed.main:main",
    "seq": "generate:seq",
    "shuf": "generate:shuf",
    "sort": "sort:main",
    "tac": "lines:tac",
    "tail": "tail:main",
    "tee": "tee:main",
    "tr": "tr:main",
    "uniq": "uniq:main",
    "wc": "wc:main",
    "xxd": "dump:xxd",
    "yes": "generate:yes",
    "yq": "yq.main:main",
    "jq": "jq.main:main",
}
