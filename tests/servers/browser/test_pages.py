"""Tests the pages of `patctl serve` in Chromium, with simulated clusters. The tests share one console, and depend on their order.

Needs chromium and its driver (scripts/install-dependencies full). --save DIR writes screenshots.
"""

import importlib.resources
import json
import signal
import time
import urllib.request

from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys

from browser.pages import Pages


def test_the_heading_has_the_number_of_alerts(pages):
    pages.open()
    pages.wait("three clusters", lambda: pages.text("h1") == "Writes are down in two clusters, and one more needs attention now", 60)
    names = pages.texts(".urgent .name")
    assert names == ["ledger", "checkout", "search"], names
    assert pages.browser.title == "3 · Clusters", pages.browser.title
    assert pages.text(".list tbody .name") not in names
    pages.picture("fleet-light")


def test_navigation_with_the_keyboard(pages):
    pages.open()
    pages.press("j", "j")
    assert pages.text("[data-key].on .name") == "checkout"
    pages.press(Keys.ENTER)
    pages.wait("the page of the cluster", lambda: pages.browser.current_url.endswith("/checkout"))
    assert "checkout" in pages.text("h1")
    pages.picture("cluster-light")
    pages.press(Keys.ESCAPE)
    pages.wait("the fleet again", lambda: pages.browser.current_url == pages.url + "/")
    pages.press("/")
    pages.press("shop-07", Keys.ENTER)
    pages.wait("the search result", lambda: pages.texts("main .name") == ["shop-07"])
    pages.browser.back()
    pages.wait("all clusters", lambda: len(pages.texts("main .name")) == 40)


def test_enter_activates_the_focused_button(pages):
    pages.open()
    pages.press("j")
    theme = pages.browser.execute_script("document.getElementById('theme').focus(); return document.documentElement.dataset.theme")
    pages.press(Keys.ENTER)
    pages.wait("the other theme", lambda: pages.browser.execute_script("return document.documentElement.dataset.theme") != theme)
    assert pages.browser.current_url == pages.url + "/", pages.browser.current_url


def test_a_switchover_appears_without_a_reload(pages):
    pages.open("/c/etcd3/shop-01")
    pages.wait("its leader", lambda: "Primary shop-01-1 is running" in pages.text(".lead"))
    pages.browser.execute_script("window.isTheSame = true")
    api = next(one["api_url"] for one in pages.get("/api/v1/clusters/etcd3/shop-01")["status"]["clusters"][0]["members"]
               if one["name"] == "shop-01-1")
    begin = time.monotonic()
    urllib.request.urlopen(urllib.request.Request(api + "/switchover", json.dumps({"leader": "shop-01-1", "candidate": "shop-01-2"}).encode()),
                           timeout=30)
    done = time.monotonic()
    pages.wait("the new leader", lambda: "Primary shop-01-2 is running" in pages.text(".lead"), 2)
    print(f"        on the page {time.monotonic() - done:.1f} s after the response of Patroni ({done - begin:.1f} s)")
    assert pages.browser.execute_script("return window.isTheSame"), "without a reload"
    assert "Switchover from shop-01-1 to shop-01-2" in pages.text(".log")


def test_selection_and_focus_survive_an_update(pages):
    pages.open("/c/etcd3/shop-05")
    pages.wait("a command", lambda: pages.texts(".cmd code"))
    script = pages.browser.execute_script
    script("const code = document.querySelector('.cmd code'); getSelection().selectAllChildren(code); document.querySelector('.btns a').focus({preventScroll: true});"
           "scrollTo(0, 120); document.querySelector('h2 span').firstChild.data = 'old'; window.kept = code")
    before = script("return [getSelection().toString(), scrollY, document.activeElement.innerText]")
    assert before[0].startswith("patctl"), before
    pages.wait("an update", lambda: pages.text("h2 span") != "old", 15)
    assert script("return window.kept.isConnected"), "unchanged elements are kept"
    after = script("return [getSelection().toString(), scrollY, document.activeElement.innerText]")
    assert after == before, (before, after)


def test_help_for_keys_and_copied_commands(pages):
    pages.open("/c/etcd3/shop-05")
    pages.press("?")
    assert "search" in pages.text("dialog[open]")
    pages.press(Keys.ESCAPE)
    pages.browser.execute_cdp_cmd("Browser.grantPermissions", {"permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"]})
    command = pages.text(".cmd code")
    pages.browser.execute_script("document.querySelector('button.copy').click()")
    copied = pages.browser.execute_async_script("setTimeout(() => navigator.clipboard.readText().then(arguments[0], arguments[0]), 200)")
    assert copied == command, copied


def test_switchover_with_buttons(pages):
    pages.open("/c/etcd3/shop-02")
    pages.click("Switch over…")
    pages.wait("the choice", lambda: "From shop-02-1 to:" in pages.text(".lead"))
    pages.click("shop-02-3")
    pages.wait("the button", lambda: pages.text("button.main") == "Switch over to shop-02-3")
    pages.picture("switchover")
    pages.click("Switch over to")
    pages.wait("the page of the operation", lambda: "/operations/" in pages.browser.current_url)
    pages.wait("its end", lambda: pages.text(".calm").startswith("Done"), 20)
    assert "shop-02-3 holds the leader lock" in pages.texts(".cmd")[1]
    pages.picture("operation")
    pages.open("/audit")
    assert "switch over from \"shop-02-1\" to \"shop-02-3\", announced 3 s in advance, so that patroni-router holds its clients; done" in pages.text(".log"), pages.text(".log")


def test_outages_and_silences(pages):
    pages.post("/api/v1/silences", {"scope": "shop-05", "seconds": 600, "reason": "new disks in rack 4"})
    pages.wait("the outage of the switchover", lambda: pages.get("/api/v1/clusters/etcd3/shop-02/outages")["outages"])
    views = {"start": "/", "silenced": "/c/etcd3/shop-05", "switched": "/c/etcd3/shop-02", "outages": "/c/etcd3/shop-02/outages",
             "silences": "/silences", "audit": "/audit"}
    for name, width in (("phone", 400), ("wide", 1440)):
        pages.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": width, "height": 1300, "deviceScaleFactor": 1, "mobile": False})
        for view, path in views.items():
            pages.open(path)
            assert pages.browser.execute_script("return document.documentElement.scrollWidth") <= width, path
            pages.picture(f"{name}-{view}")
    pages.browser.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})
    assert "new disks" in pages.text(".log") and pages.text(".user") == "owner operator"
    pages.open(views["outages"])
    assert "up to" in pages.text(".members tbody tr")
    pages.open("/silences")
    pages.click("End the silence")
    pages.wait("no silence", lambda: "No cluster" in pages.text(".card"))


def test_confirmation_of_data_loss(pages):
    pages.open("/c/etcd3/shop-03/reinit?member=shop-03-2")
    pages.wait("the button", lambda: pages.texts("button.danger"))
    pages.type("confirm", "shop-04", Keys.ENTER)
    pages.wait("an error message", lambda: "type the name" in pages.text("output"))
    pages.type("confirm", "shop-03", Keys.ENTER)
    pages.wait("its end", lambda: pages.text(".calm").startswith("Done"), 30)


def test_a_diagnosis_appears_without_a_reload(pages):
    pages.open("/c/etcd3/checkout")
    pages.click("Find the cause")
    pages.wait("its page", lambda: pages.browser.current_url.endswith("/checkout/doctor"))
    pages.wait("the causes", lambda: "checkout-2 cannot be promoted" in pages.text(".finding h2"), 15)
    pages.picture("diagnosis")


def test_dark_theme_on_a_phone(pages):
    pages.browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [{"name": "prefers-color-scheme", "value": "dark"}]})
    pages.open()
    pages.picture("fleet-dark")
    pages.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": 400, "height": 800, "deviceScaleFactor": 1, "mobile": True})
    pages.open()
    assert pages.browser.execute_script("return document.documentElement.scrollWidth") <= 400, "no horizontal scrolling"
    pages.picture("phone-dark")
    pages.browser.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})


def test_a_phone_needs_no_horizontal_scrolling(pages):
    pages.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": 400, "height": 800, "deviceScaleFactor": 1, "mobile": True})
    for path in ("/", "/events", "/c/etcd3/shop-05", "/c/etcd3/shop-05/switchover", "/c/etcd3/checkout/doctor"):
        pages.open(path)
        assert pages.browser.execute_script("return document.documentElement.scrollWidth") <= 400, path
        assert pages.browser.execute_script("return [...document.querySelectorAll('.top nav a, .search input')].every((one) => one.checkVisibility())"), path
    pages.browser.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})


def test_a_phone_shows_the_advice_before_the_actions(pages):
    pages.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": 400, "height": 800, "deviceScaleFactor": 1, "mobile": True})
    pages.open("/c/etcd3/ledger")
    order = ["h1", ".lead", ".calm", ".btns", ".members tbody tr", ".members tbody tr + tr"]
    tops = pages.browser.execute_script("return arguments[0].map((one) => document.querySelector(one).getBoundingClientRect().top)", order)
    assert tops == sorted(set(tops)), tops
    assert pages.browser.execute_script("return [...document.querySelectorAll('.card')].every((one) => one.scrollWidth <= one.clientWidth)")
    pages.picture("phone-cluster")
    pages.browser.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})


def test_a_gone_member_is_forgotten(pages):
    pages.open("/c/etcd3/crm")
    pages.wait("its problem", lambda: pages.text(".prob summary").startswith("crm-3 has been gone for"), 60)
    pages.click("Forget crm-3")
    pages.wait("no problem", lambda: not pages.texts(".prob"))
    pages.open("/events")
    pages.click("Changes")
    pages.wait("only changes", lambda: pages.browser.current_url.endswith("kind%3Achange") and "forget the member crm-3" in pages.text(".log .text"))


def test_no_requests_to_other_hosts_and_no_policy_violations(pages):
    expected = "400 (Bad Request)"  # caused by the wrong name in confirmation_of_data_loss
    messages = [entry["message"] for entry in pages.browser.get_log("browser") if expected not in entry["message"]]
    assert not messages, messages
    requested = {json.loads(entry["message"])["message"]["params"]["request"]["url"] for entry in pages.browser.get_log("performance")
             if '"Network.requestWillBeSent"' in entry["message"]}
    others = [url for url in requested if not url.startswith((pages.url, "data:", "chrome"))]
    assert requested and not others, others


def test_accessibility(pages):
    """Checks the rules of axe-core in both themes."""
    rules = (importlib.resources.files("axe_core_python") / "axe.min.js").read_text()
    for path in ("/", "/events", "/audit", "/c/etcd3/billing", "/c/etcd3/ledger", "/c/etcd3/shop-05", "/c/etcd3/shop-05/switchover", "/c/etcd3/shop-05/restart",
                 "/c/etcd3/checkout/doctor"):
        for scheme in ("light", "dark"):
            pages.browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [{"name": "prefers-color-scheme", "value": scheme}]})
            pages.open(path)
            pages.browser.execute_cdp_cmd("Runtime.evaluate", {"expression": rules})  # The policy of the page forbids scripts in the page.
            found, good = pages.browser.execute_async_script("axe.run().then((all) => arguments[0]([all.violations, all.passes.length]))")
            assert good > 10, f"{path}: only {good} rules were checked"
            bad = [f"{one['id']}: {one['nodes'][0]['html'][:200]}" for one in found if one["impact"] in ("serious", "critical")]
            assert not bad, f"{path}, {scheme}:\n" + "\n".join(bad)


def test_pages_work_without_javascript(pages):
    plain = Pages(pages.url, None, javascript=False)
    try:
        plain.open("/?q=checkout")
        assert plain.texts("main .name") == ["checkout"]
        plain.browser.find_element(By.CSS_SELECTOR, "[data-key]").click()
        assert "/c/etcd3/checkout" in plain.browser.current_url
        assert "checkout" in plain.text("h1")
    finally:
        plain.browser.quit()


def test_an_unresponsive_console_is_reported(pages):
    pages.open()
    gone = "return document.getElementById('away').checkVisibility()"
    pages.server.send_signal(signal.SIGSTOP)
    pages.wait("a warning about the hung console", lambda: pages.browser.execute_script(gone), 30)
    pages.server.send_signal(signal.SIGCONT)
    pages.wait("its end", lambda: not pages.browser.execute_script(gone), 20)
    pages.server.kill()
    pages.wait("a warning about the stopped console", lambda: pages.browser.execute_script(gone), 20)
    assert "patctl is not responding. This page is " in pages.text("#away")
    pages.picture("away")
