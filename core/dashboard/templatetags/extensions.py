"""Template access to `core.dashboard.hooks`."""

from django import template

from core.dashboard import hooks

register = template.Library()
register.filter("with_titles_of", hooks.checkpoint_title)
register.simple_tag(hooks.demo_scripts, name="stage_scripts")
register.filter("holds_download", hooks.holds_download)
