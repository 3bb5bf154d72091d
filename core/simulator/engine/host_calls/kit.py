"""The host call of `git clone`. Every learner in a cluster may read its course kit."""

from core.linux.kernel.encoding import from_bytes, from_text, to_text
from core.linux.kernel.state import Json
from core.simulator.engine.host_calls.call import Call

PAGE_FILES, PAGE_BYTES = 50, 128 << 10


def files(call: Call, *, remote: str, ref: str, start: int, count: int = PAGE_FILES) -> Json:
    """Return the path, content and permissions of the next files of a repository, or None if the kit lacks it."""
    kit = call.engine.network.servers.kit.current()
    if kit is None or (directory := kit.repository(to_text(remote), to_text(ref))) is None:
        return None
    page: list[Json] = []
    size = 0
    for path, content in sorted(kit.files_in(directory).items())[start : start + count]:
        size += len(content)
        if page and size > PAGE_BYTES:
            break
        mode = 0o755 if kit.is_executable(f"{directory}/{path}".lstrip("/")) else 0o644
        page.append([from_text(path), from_bytes(content), mode])
    return page
