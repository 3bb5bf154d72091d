"""Most numbers in a template are places and widths, which SVG reads with a point. Those for people take `decimal`."""

DECIMAL_SEPARATOR = "."
