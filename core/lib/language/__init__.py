"""Translates messages with gettext, without depending on Django or on a request.

There are three kinds of text (see docs/internals/translating.md):

- Text for the current reader is translated at once: `tr`, `trn` and `trc`. Use `marked` for a constant that is
  translated later.
- Stored text is English, because any user may read it later. Write it with `noted` or `noted_n`, and translate it with
  `translate_noted`. Text that stays in memory, such as the result of a lab step, is a `phrase`.
- Output of a real cluster (API errors, Events, kubectl and logs) is never translated, so that learners recognize it at
  work.

The only I/O is reading each catalog once. Start with: `speech.py`.
"""

from core.lib.language.notes import noted, noted_n, translate_noted
from core.lib.language.phrases import Phrase, Quote, phrase, phrase_n
from core.lib.language.speech import ENGLISH, LANGUAGES, capitalized, decimal, language, marked, speaking, tr, trc, trn

__all__ = [
    "ENGLISH",
    "LANGUAGES",
    "Phrase",
    "Quote",
    "capitalized",
    "decimal",
    "language",
    "marked",
    "noted",
    "noted_n",
    "phrase",
    "phrase_n",
    "speaking",
    "tr",
    "translate_noted",
    "trc",
    "trn",
]
