"""Template access to `core.web.common.hooks`."""

from django import template

from core.web.common import hooks

register = template.Library()
register.filter("with_titles_of", hooks.checkpoint_title)
register.filter("holds_download", hooks.holds_download)
