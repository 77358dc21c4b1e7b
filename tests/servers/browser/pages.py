"""Chromium with the pages of a console. Needs chromium and its driver (scripts/install-dependencies full)."""

import json
import shutil
import subprocess
import time
import urllib.request

import pytest
from lab import parts, processes
from lab.ports import free_port
from lab.waiting import wait_until
from selenium import webdriver
from selenium.webdriver.chrome.service import Service


def installed(name):
    return shutil.which(name) or pytest.skip(f"no {name} on PATH (scripts/install-dependencies full installs it)")


class Pages:
    def __init__(self, url, pictures, javascript=True):
        options = webdriver.ChromeOptions()
        options.binary_location = installed("chromium")
        for option in ("--headless=new", "--no-sandbox", "--disable-gpu", "--run-all-compositor-stages-before-draw", "--window-size=1440,960"):
            options.add_argument(option)
        options.set_capability("goog:loggingPrefs", {"browser": "ALL", "performance": "ALL"})
        if not javascript:
            options.add_experimental_option("prefs", {"profile.managed_default_content_settings.javascript": 2})
        self.url, self.pictures = url, pictures
        self.browser = webdriver.Chrome(service=Service(installed("chromedriver")), options=options)

    def open(self, path="/"):
        self.browser.get(self.url + path)

    def texts(self, selector):
        """Reads all texts in one script, because the page updates itself."""
        return self.browser.execute_script("return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText)", selector)

    def text(self, selector):
        return next(iter(self.texts(selector)), "")

    def press(self, *keys):
        webdriver.ActionChains(self.browser).send_keys(*keys).perform()

    def click(self, text):
        """Clicks the link or button with this text."""
        clicked = self.browser.execute_script(
            "const one = [...document.querySelectorAll('#page a, #page button')].find((one) => one.innerText.includes(arguments[0]));"
            "one?.click(); return Boolean(one)", text)
        assert clicked, f"there is no {text!r}"

    def type(self, field, *keys):
        self.browser.execute_script("const one = document.getElementsByName(arguments[0])[0]; one.focus(); one.select()", field)
        self.press(*keys)

    def wait(self, what, condition, seconds=10):
        end = time.monotonic() + seconds
        while not condition():
            assert time.monotonic() < end, f"not within {seconds} s: {what}"
            time.sleep(0.02)

    def picture(self, name):
        if self.pictures:
            self.browser.save_screenshot(str(self.pictures / f"{name}.png"))

    def get(self, path):
        """A document of the API."""
        with urllib.request.urlopen(self.url + path, timeout=5) as answer:
            return json.load(answer)

    def post(self, path, body):
        request = urllib.request.Request(self.url + path, json.dumps(body).encode(), {"X-Patctl": "1", "Content-Type": "application/json"})
        with urllib.request.urlopen(request, timeout=30) as answer:
            return json.load(answer)


@pytest.fixture(scope="module")
def pages(options):
    """A browser, and a demo console that the tests of one file share."""
    address = f"127.0.0.1:{free_port()}"
    demo = subprocess.Popen([parts.built("patctl-console-demo"), "--listen", address], stderr=subprocess.DEVNULL)
    processes.adopt(demo)
    try:
        opened = Pages(f"http://{address}", options.save)
        opened.server = demo
        wait_until("the console responds", lambda: opened.get("/api/v1/events"))
        yield opened
        opened.browser.quit()
    finally:
        processes.kill(demo)
