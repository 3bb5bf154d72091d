"""Decides whether the text of a step tells the student a value or a name. Pure."""

import re

NUMBER_WORDS = {
    "0": "zero|no|none|null|kein(?:e[mnrs]?)?",
    "1": "one|single|once|eins|ein(?:e[mnrs]?)?|einzige[mnrs]?|einmal",
    "2": "two|both|twice|zwei(?:mal)?|beiden?",
    "3": "three|drei(?:mal)?",
    "4": "four|vier(?:mal)?",
    "5": "five|fünf(?:mal)?",
    "6": "six|sechs",
    "7": "seven|sieben",
    "8": "eight|acht",
    "9": "nine|neun",
    "10": "ten|zehn",
    "11": "eleven|elf",
    "12": "twelve|dozen|zwölf|dutzend",
    "15": "fifteen|fünfzehn",
    "20": "twenty|zwanzig",
    "30": "thirty|dreißig",
    "40": "forty|vierzig",
    "50": "fifty|fünfzig",
    "60": "sixty|sechzig",
    "100": "hundred|(?:ein)?hundert",
}
QUANTITY = re.compile(r"(\d+)(m|[KMGT]i?|%)")
UNIT_WORDS = {"m": "m|milli[a-z]+", "%": "%|percent|prozent"}
ABOUT_VERSION = re.compile(r"version|\btag\b|release", re.IGNORECASE)
START, END = r"(?<![^\W_])(?<![^\W_][-.])", r"(?![^\W_])(?![.-]\d)"
"""A value is not stated as the end of a longer name, or as a part of a longer number."""
HOST = r"(?:://[\w.:-]+|(?<![\w/.-])[\w-]+(?:\.[\w-]+)+(?::\d+)?)"  # an address states the path after its host


def is_stated(value: object, text: str) -> bool:
    """Return whether a text has a value as a word, in any case. A number can be an English or a German word."""
    word = str(value).strip()
    start = f"(?:{START}|{HOST})" if word.startswith("/") else START
    return re.search(f"{start}(?:{_spellings(word)}){END}", text, re.IGNORECASE) is not None


def is_image_stated(image: str, text: str) -> bool:
    """Return whether a text names an image. "Version 2.0" is enough, because the workload shows the rest."""
    name, _, tag = image.rpartition("/")[2].partition(":")
    if tag in ("", "latest"):
        return is_stated(name, text)
    has_tag = is_stated(tag, text) or is_stated(tag.removeprefix("v"), text)
    return has_tag and (is_stated(name, text) or ABOUT_VERSION.search(text) is not None)


def is_label_stated(key: str, value: object, text: str) -> bool:
    """Return whether a text has a key, and its value a few words later."""
    pattern = rf"{START}{re.escape(key)}\W+(?:\w+\W+){{0,3}}{re.escape(str(value))}{END}"
    return re.search(pattern, text, re.IGNORECASE) is not None


def is_name_stated(kind: str, name: str, text: str) -> bool:
    """Return whether a text names an object, as in "the Role reader" or "an autoscaler called api"."""
    last_word = re.escape(re.sub(r".*[a-z](?=[A-Z])", "", kind))
    words = f"{re.escape(kind)}|{last_word}|HPA|PDB|named|called|name it|namens|name"
    return re.search(rf"\b(?:{words})[\s`*\"'“„]+{re.escape(name)}(?![\w-]|\.\w)", text, re.IGNORECASE) is not None


def _spellings(word: str) -> str:
    if word in NUMBER_WORDS:
        return f"{word}s?|{NUMBER_WORDS[word]}"
    if quantity := QUANTITY.fullmatch(word):
        number, unit = quantity.groups()
        cores = f"|{int(number) / 1000:g}".replace(".", "[.,]") if unit == "m" else ""
        return rf"{number}\s?(?:{UNIT_WORDS.get(unit, f'{unit}B?')}){cores}"
    if re.fullmatch("(?:[A-Z][a-z]+){2,}", word):  # "node port" states NodePort
        return "[ -]?".join(re.findall("[A-Z][a-z]+", word))
    return r"\s+".join(map(re.escape, word.split()))
