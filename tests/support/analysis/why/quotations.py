"""Compares an explanation with a quotation that leaves parts of it out."""


def is_quoted(text: str, quotation: str) -> bool:
    """Return whether a text has the parts of a quotation in their order. “ … ” separates the parts."""
    for part in quotation.split(" … "):
        _, found, text = text.partition(part)
        if not found:
            return False
    return True
