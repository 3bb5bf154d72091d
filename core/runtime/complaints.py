"""Why an image's own program refuses to run: a setting that it cannot do without, or a folder into which it cannot write.

Both are in the catalogue (see `startupenv.py`, and `writes`), in the program's own words.
"""

from core.runtime.images import Image
from core.runtime.shell.files import DENIED, READ_ONLY, Files
from core.runtime.startupenv import startup_error
from core.runtime.world import World

ERRNO = {DENIED: 13, READ_ONLY: 30}


def complaint(image: Image, world: World) -> tuple[str, ...]:
    """Why the image's program refuses to run in what it finds, if it does: the lines it prints."""
    if error := startup_error(image, world):
        return tuple(error.splitlines())
    files = Files(world)
    for need in image.writes:
        refusals = [files.refusal(folder, is_open=need.is_open) for folder in need.folders]
        if all(refusals):
            return (need.says.format(code=ERRNO[refusals[0]], why=refusals[0]),)
        if need.chown and world.user is not None and "CAP_CHOWN" in world.user.lacks:
            return (need.chown,)
    return ()
