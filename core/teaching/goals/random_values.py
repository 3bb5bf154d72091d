"""The values that replace `<random>` in the commands of a goal. Pure."""

import random
import re
from dataclasses import replace

from core.teaching.scripts.script import Script

PLACEHOLDER = re.compile(r"<random\d?(?: (\d{1,9})-(\d{1,9}))?>")
LETTERS = "bcdfghjklmnpqrstvwxz"  # without vowels, a word is never a keyword of YAML or a shell
LENGTH = 10


class RandomValues:
    """A placeholder has one value for each `seed`: a word, or with a range, as in `<random 10-99>`, a number."""

    def __init__(self, seed: str) -> None:
        self.seed = seed
        self.words: set[str] = set()

    def fill_script(self, script: Script) -> Script:
        """Replace the placeholders in a script's commands and in their expected output."""
        fill = self.fill
        commands = tuple(
            replace(
                each, command=fill(each.command), given=[*map(fill, each.given)], expected=[*map(fill, each.expected)]
            )
            for each in script.commands
        )
        return replace(script, commands=commands)

    def fill(self, text: str) -> str:
        """Replace the placeholders in a text."""
        return PLACEHOLDER.sub(self._draw, text)

    def hide(self, text: str) -> str:
        """Remove the words from feedback, because another check of a paused cluster draws them again."""
        for word in self.words:
            text = text.replace(word, "<random>")
        return text

    def _draw(self, placeholder: re.Match[str]) -> str:
        chance = random.Random(f"{self.seed} {placeholder[0]}")
        if placeholder[1]:
            return str(chance.randint(*sorted(map(int, placeholder.groups()))))
        word = "".join(chance.choices(LETTERS, k=LENGTH))
        self.words.add(word)
        return word
