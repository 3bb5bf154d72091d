"""The routes of OpenID Connect and LTI."""

from django.urls import path

from core.teaching.campus import class_views, entry_views, login_views

urlpatterns = [
    path("campus/oidc/<int:number>/", login_views.oidc_login, name="oidc-login"),
    path("campus/oidc/callback", login_views.oidc_callback, name="oidc-callback"),
    path("campus/lti/login", login_views.lti_login, name="lti-login"),
    path("campus/lti/launch", login_views.lti_launch, name="lti-launch"),
    path("campus/lti/keys", login_views.lti_keys, name="lti-keys"),
    path("campus/enter/", entry_views.enter, name="campus-enter"),
    path("class/<slug:code>/campus/", class_views.page, name="class-campus"),
]
