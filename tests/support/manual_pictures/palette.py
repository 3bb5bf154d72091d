"""Reduces screenshots to one palette. Pillow maps to a given palette only roughly, which shifts the colors."""

from collections import Counter
from math import dist

from PIL import Image

COLORS = 255  # a GIF needs one more for transparency
EXACT = 100  # the most frequent colors stay as they are


def with_one_palette(images: list[Image.Image]) -> list[Image.Image]:
    """The RGB images in mode P. A color has the same index in each, so a frame stores only the pixels that changed."""
    counts: Counter[tuple[int, ...]] = Counter()
    for image in images:
        counts.update({color: count for count, color in image.getcolors(image.width * image.height)})
    colors = [color for color, _ in counts.most_common()]
    palette = colors[:EXACT] + _representatives(colors[EXACT:], COLORS - EXACT)
    indexes = {_packed(color): min(range(len(palette)), key=lambda i: dist(palette[i], color)) for color in colors}
    reduced = []
    for image in images:
        pixels = memoryview(image.convert("RGBA").tobytes()).cast("I")
        reduced.append(Image.frombytes("P", image.size, bytes(map(indexes.__getitem__, pixels))))
        reduced[-1].putpalette([part for color in palette for part in color])
    return reduced


def _representatives(colors: list[tuple[int, ...]], count: int) -> list[tuple[int, ...]]:
    """A median cut would merge a rare color, such as that of a status dot, with a different one."""
    strip = Image.frombytes("RGB", (len(colors), 1), bytes(part for color in colors for part in color))
    parts = strip.quantize(count, Image.Quantize.MAXCOVERAGE).getpalette()
    return [tuple(parts[start : start + 3]) for start in range(0, len(parts), 3)]


def _packed(color: tuple[int, ...]) -> int:
    return memoryview(bytes([*color, 255])).cast("I")[0]
