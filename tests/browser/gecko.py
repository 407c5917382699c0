"""Debian's Firefox without a window and without a network."""

import os
import shutil

from selenium import webdriver

from tests.support.paths import GECKODRIVER

OFFLINE = {
    "network.dns.disabled": True,
    "network.trr.mode": 5,  # no DNS over HTTPS either
    "network.proxy.type": 0,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "network.prefetch-next": False,
    "app.normandy.enabled": False,
    "app.update.disabledForTesting": True,
    "browser.region.network.url": "",
    "browser.safebrowsing.downloads.enabled": False,
    "browser.safebrowsing.malware.enabled": False,
    "browser.safebrowsing.phishing.enabled": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "dom.push.connection.enabled": False,
    "extensions.systemAddon.update.enabled": False,
    "extensions.update.enabled": False,
    "media.gmp-manager.updateEnabled": False,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
}


def started(downloads):
    """Return a browser that saves files in the folder `downloads`; `quit` ends it."""
    options = webdriver.FirefoxOptions()
    options.binary_location = shutil.which("firefox-esr")
    options.add_argument("--headless")
    saving = {"browser.download.folderList": 2, "browser.download.dir": str(downloads)}
    for name, value in (OFFLINE | saving | {"browser.download.alwaysOpenPanel": False}).items():
        options.set_preference(name, value)
    # With the path of the driver, Selenium downloads none.  The variable makes Firefox refuse all other hosts.
    service = webdriver.FirefoxService(str(GECKODRIVER), env=os.environ | {"MOZ_DISABLE_NONLOCAL_CONNECTIONS": "1"})
    browser = webdriver.Firefox(options=options, service=service)
    browser.set_window_size(1366, 860)
    return browser
