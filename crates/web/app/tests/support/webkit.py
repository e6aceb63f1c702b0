"""A WebKitGTK browser for WebKitWebDriver. Unlike MiniBrowser, it keeps its data in a folder."""

import os
import sys

import gi

gi.require_version("Gtk", "3.0")
gi.require_version("WebKit2", "4.1")
from gi.repository import Gtk, WebKit2  # noqa: E402

folder = sys.argv[1]
data = WebKit2.WebsiteDataManager(base_data_directory=folder, base_cache_directory=folder + "/cache")
data.set_tls_errors_policy(WebKit2.TLSErrorsPolicy.IGNORE)
context = WebKit2.WebContext(website_data_manager=data)
context.set_automation_allowed(True)


def create_view(_session):
    view = WebKit2.WebView(web_context=context, is_controlled_by_automation=True)
    window = Gtk.Window(default_width=412, default_height=915)
    window.add(view)
    window.show_all()
    return view


def on_automation(_context, session):
    info = WebKit2.ApplicationInfo()
    info.set_name("test")
    info.set_version(1, 0, 0)
    session.set_application_info(info)
    session.connect("create-web-view", create_view)


def on_download(_context, download):
    def choose(_download, name):
        download.set_destination("file://" + os.path.join(folder, "downloads", name))
        return True

    download.connect("decide-destination", choose)


context.connect("automation-started", on_automation)
context.connect("download-started", on_download)
Gtk.main()
