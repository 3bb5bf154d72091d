"""Why a simulated server did not serve a request. The reason travels beside the response, and no client can read it."""

from enum import StrEnum
from typing import NamedTuple

NO_RESOLVER = "no resolver defined"


class ReasonKind(StrEnum):
    """What failed in the server. The comments give the meaning of `about` and `detail`."""

    NO_FILE = "no-file"  # the file; the document root
    NO_INDEX = "no-index"  # the index file that a directory lacks; the document root
    UNREADABLE = "unreadable"  # the file; `uid:gid` of the process that read it
    REDIRECT_LOOP = "redirect-loop"  # the file to which the request kept returning; the document root
    NO_ROUTE = "no-route"  # the path; the paths that the server has, separated by spaces
    WRONG_METHOD = "wrong-method"  # the method; the allowed ones, separated by spaces
    NO_LOGIN = "no-login"  # the setting that requires one; paths that need none
    WRONG_LOGIN = (
        "wrong-login"  # the setting or file that has the accepted ones; `user` if it is the user that is unknown
    )
    UNUSED_LOGIN = "unused-login"  # the setting without which the server refuses any password
    DIRECTIVE = "directive"  # the directive of a configuration file that rejects the request
    OPTION = "option"  # the command-line option or the variable that makes the request fail
    UNSET_VARIABLE = "unset-variable"  # the variable without which the server does not serve the path
    CALL_FAILED = "call-failed"  # `host:port/path` of the server's own call; its error
    CALL_PENDING = "call-pending"  # the same, for a call that has not ended; the address, if it is known
    DELAYED = "delayed"  # the seconds for which the server waits on purpose
    SCRIPT_FAILED = "script-failed"  # the exit code, or nothing if the script was stopped
    CHECK_FAILED = "check-failed"  # the health check that fails
    STOPPING = "stopping"
    SWITCHED_OFF = "switched-off"  # the earlier request that made the health check fail
    REQUESTED = "requested"  # the path, which asks for this failure
    BUILT_IN = "built-in"  # the seconds, or else the number of requests, after which the image responds like this
    BAD_REQUEST = "bad-request"  # what the server cannot read
    EXPECTS_TLS = "expects-tls"
    OTHER_PROTOCOL = "other-protocol"  # the protocol that the server speaks
    NOT_SIMULATED = "not-simulated"  # what the simulator lacks
    STAND_IN = "stand-in"  # the path, or nothing if the request is not HTTP


class ServerReason(NamedTuple):
    """The file, setting or outgoing call that failed. Any text in it can come from a Secret.

    place       where the server has the setting: `file:line`, or `$NAME` for each variable, separated by spaces
    container   that runs the server; the kernel fills it in
    """

    kind: str
    about: str = ""
    detail: str = ""
    place: str = ""
    container: str = ""
