"""Chromium with the pages of a console. Needs chromium and its driver (scripts/install-dependencies full)."""

import contextlib
import json
import os
import re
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
        self.url, self.pictures, self.headers = url, pictures, {}
        self.browser = webdriver.Chrome(service=Service(installed("chromedriver")), options=options)

    def open(self, path="/"):
        self.browser.get(self.url + path)

    def log_in(self, token):
        """Opens the link of the console, and uses its token for the API too."""
        self.open(f"/?token={token}")
        self.wait("the start page", lambda: self.browser.current_url == self.url + "/" and self.texts("#page"))
        self.headers = {"Authorization": f"Bearer {token}"}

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
        with urllib.request.urlopen(urllib.request.Request(self.url + path, headers=self.headers), timeout=5) as answer:
            return json.load(answer)

    def post(self, path, body):
        request = urllib.request.Request(self.url + path, json.dumps(body).encode(), {"X-Patctl": "1", "Content-Type": "application/json"} | self.headers)
        with urllib.request.urlopen(request, timeout=30) as answer:
            return json.load(answer)


class Console:
    """A console that can be restarted on its port. It has `folder` as its home, and for temporary files."""

    def __init__(self, command, folder):
        address = f"127.0.0.1:{free_port()}"
        self.command, self.folder, self.url = [*command, "--listen", address], folder, f"http://{address}"
        self.process = self.token = None

    def start(self):
        log = self.folder / "console.log"
        with log.open("w") as output:
            self.process = subprocess.Popen(self.command, stderr=output, env={"PATH": os.environ["PATH"], "HOME": self.folder, "TMPDIR": self.folder})
        processes.adopt(self.process)
        self.token = wait_until("the console's link", lambda: re.search(rf"{self.url}/(?:\?token=(\w+))?\n", log.read_text()))[1]

    def stop(self):
        processes.stop(self.process)


@contextlib.contextmanager
def opened_console(command, folder, pictures):
    """Starts a console and a browser, which opens the console's link if there is one."""
    console = Console(command, folder)
    try:
        console.start()
        opened = Pages(console.url, pictures)
        with opened.browser:
            opened.console, opened.server = console, console.process
            if console.token:
                opened.log_in(console.token)
            yield opened
    finally:
        if console.process:
            processes.kill(console.process)


@pytest.fixture(scope="module")
def pages(options, tmp_path_factory):
    """A browser, and a demo console that the tests of one file share."""
    with opened_console([parts.built("patctl-console-demo")], tmp_path_factory.mktemp("demo"), options.save) as opened:
        yield opened
