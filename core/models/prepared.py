"""Queries that are asked all the time, put into SQL once.

The ORM takes longer to build a small query than the database to answer it; with forty clusters at work that was
nearly half of the web process. So such a query is written as any other, and built once:

    @prepared
    def parts_of(cluster_id: int) -> QuerySet[Component]:
        return Component.objects.filter(cluster_id=cluster_id)

`parts_of(3)` is then the list of its rows. The arguments are whole numbers or texts that are only compared with, never
looked at; the rows are whole models, or the tuples of `values_list`.
"""

from collections.abc import Callable
from functools import cache, wraps
from typing import Any, TypeVarTuple

from django.db import DEFAULT_DB_ALIAS, connections
from django.db.backends.utils import CursorWrapper
from django.db.models import QuerySet
from django.db.models.query import ModelIterable, ValuesListIterable

Values = TypeVarTuple("Values")
UNLIKELY = 2**31 - 1  # and fits every column of numbers


def prepared_cursor() -> CursorWrapper:
    """Return a cursor for frequent statements. PostgreSQL then plans each only once, as SQLite always does."""
    database = connections[DEFAULT_DB_ALIAS]
    cursor: CursorWrapper = getattr(database, "prepared_cursor", database.cursor)()
    return cursor


def prepared[*Values, Row](query: Callable[[*Values], QuerySet[Any, Row]]) -> Callable[[*Values], list[Row]]:
    """Decorator: the rows of the query that the function makes. Raises TypeError, when asked, if it cannot be built once."""

    @cache
    def statement(*kinds: type) -> Statement:
        stand_ins: Any = [UNLIKELY - at if issubclass(kind, int) else f"<{at}>" for at, kind in enumerate(kinds)]
        return Statement(query(*stand_ins), stand_ins)

    @wraps(query)
    def rows(*values: *Values) -> list[Row]:
        return statement(*map(type, values)).rows(values)

    return rows


class Statement:
    """A query that was made with `stand_ins` for its arguments."""

    def __init__(self, query: QuerySet[Any, Any], stand_ins: list[object]) -> None:
        self.compiler: Any = query.query.get_compiler(DEFAULT_DB_ALIAS)
        self.sql, self.given = self.compiler.as_sql()
        if self.sql.count("SELECT ") == 1 and " JOIN " not in self.sql:  # Django goes through its letters each time
            self.sql = self.sql.replace(f'"{query.model._meta.db_table}".', "")
        self.places = [(at, stand_ins.index(one)) for at, one in enumerate(self.given) if one in stand_ins]
        shape = query._iterable_class
        is_plain = shape in (ModelIterable, ValuesListIterable) and not query.query.select_related
        if not is_plain or not all(one in self.given for one in stand_ins):
            raise TypeError(f"not for a prepared query: {self.sql}")
        columns = [column for column, _, _ in self.compiler.select]
        self.converters = self.compiler.get_converters(columns)
        self.model = query.model if shape is ModelIterable else None
        self.names = dict.fromkeys(column.target.attname for column in columns) if self.model else {}

    def rows(self, values: tuple[Any, ...]) -> list[Any]:
        """Run the query with `values` in the places of the stand-ins."""
        parameters = list(self.given)
        for place, argument in self.places:
            parameters[place] = values[argument]
        with prepared_cursor() as cursor:
            cursor.execute(self.sql, parameters)
            found: list[Any] = cursor.fetchall()
        if self.converters:
            found = [tuple(row) for row in self.compiler.apply_converters(found, self.converters)]
        if self.model is None:
            return found
        return [self.model.from_db(DEFAULT_DB_ALIAS, self.names, row) for row in found]
