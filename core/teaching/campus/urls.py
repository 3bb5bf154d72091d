"""The routes of OpenID Connect and LTI."""

from core.teaching.campus import class_views, entry_views, login_views
from core.web.common.policies import ENTER, TEACH, route

urlpatterns = [
    route("campus/oidc/<int:number>/", login_views.oidc_login, "oidc-login", ENTER),
    route("campus/oidc/callback", login_views.oidc_callback, "oidc-callback", ENTER),
    route("campus/lti/login", login_views.lti_login, "lti-login", ENTER),
    route("campus/lti/launch", login_views.lti_launch, "lti-launch", ENTER),
    route("campus/lti/keys", login_views.lti_keys, "lti-keys", ENTER),
    route("campus/enter/", entry_views.enter, "campus-enter", ENTER),
    route("class/<slug:code>/campus/", class_views.page, "class-campus", TEACH),
]
