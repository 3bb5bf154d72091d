"""The errors that end a docker command."""


class DockerError(Exception):
    """The command prints this message, and ends with `status`."""

    def __init__(self, message: str, status: int = 1) -> None:
        super().__init__(message)
        self.status = status


class BuildError(DockerError):
    """A build fails. `line` is that of the Dockerfile, or 0."""

    def __init__(self, message: str, line: int = 0) -> None:
        super().__init__(message)
        self.line = line


def daemon_error(message: str) -> DockerError:
    """Return an error of the Docker daemon."""
    return DockerError(f"Error response from daemon: {message}")


def not_simulated(what: str) -> DockerError:
    """Return the refusal of something that the real program can do."""
    return DockerError(f"cluster-viz: {what} is not simulated")
