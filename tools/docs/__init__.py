"""Generates the reference tables of the manual (`make docs`) and the translation catalogs (`make messages`)."""
