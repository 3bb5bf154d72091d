"""Build only the folder play/ of the static site, for tests and benchmarks."""

import sys
import tempfile
from compression import zstd
from pathlib import Path

from tools.site.__main__ import new_parser
from tools.site.environment import set_up_django
from tools.site.folder import BuildError, check_replaceable, replace_site


def compress_quickly(scratch: str) -> None:
    """Use the lowest level, and keep its results out of the build's cache."""
    from tools.site.play import compression

    compression.OPTIONS[zstd.CompressionParameter.compression_level] = 1
    compression.COMPRESSED = Path(scratch, "compressed")


if __name__ == "__main__":
    parser = new_parser()
    parser.add_argument("--quick-compression", action="store_true", help="build faster, with a larger download")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="cluster-viz-site-") as scratch:
        set_up_django(scratch)
        from tools.site.play.build import play_files

        if options.quick_compression:
            compress_quickly(scratch)
        try:
            check_replaceable(options.folder)
            replace_site(options.folder.resolve(), play_files(options, options.demos))
        except (BuildError, OSError) as error:
            sys.exit(f"The site was not built: {error}")
