"""Tests in Chromium that a page of `patctl serve` is live only with evidence, what a restart keeps, and who may change clusters."""

import hashlib
import json
import shlex
import subprocess

import pytest
from lab import parts, processes
from lab.etcd import Etcd
from lab.ports import free_port
from lab.workspace import Workspace
from selenium.webdriver import ActionChains
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys

from browser.pages import opened_console


@pytest.fixture(scope="module")
def etcd():
    server = Etcd(Workspace("live"))
    server.start()
    yield server
    server.stop()


@pytest.fixture
def serve(etcd):
    """The command of a console for a DCS with the cluster "one", whose member does not respond."""
    member = {"api_url": f"http://127.0.0.1:{free_port()}/patroni", "state": "running", "role": "primary"}
    for key, value in {"initialize": "1", "config": '{"ttl": 2, "loop_wait": 1}', "leader": "m1", "members/m1": json.dumps(member)}.items():
        etcd.control("put", f"/service/one/{key}", value)
    return [parts.patctl(), "serve", "--etcd3", etcd.address]


def resize(pages, width, height=800):
    pages.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})


def check_widths(pages, name):
    for width in (400, 1280):
        resize(pages, width)
        assert pages.browser.execute_script("return document.documentElement.scrollWidth") <= width
        pages.picture(f"{name}-{width}")


def open_cluster(pages, name):
    pages.wait("the cluster", lambda: name in [one["scope"] for one in pages.get("/api/v1/fleet")["clusters"]], 30)
    pages.open(f"/c/etcd3/{name}")


def audit(pages, words):
    return [one["detail"] for one in pages.get("/api/v1/events?audit=1")["events"] if words in one["detail"]]


def double_click(pages, selector):
    """With the pause of a human, in which the page can change."""
    ActionChains(pages.browser, duration=0).click(pages.browser.find_element(By.CSS_SELECTOR, selector)).pause(0.15).click().perform()


def test_a_restart_keeps_silences_and_audit(serve, tmp_path, options):
    with opened_console(serve, tmp_path, options.save) as pages:
        open_cluster(pages, "one")
        pages.post("/api/v1/silences", {"scope": "one", "seconds": 600, "reason": "new disks"})
        pages.console.stop()
        pages.console.start()
        open_cluster(pages, "one")
        for path in ("/silences", "/audit"):
            pages.open(path)
            assert "new disks" in pages.text("main") and not pages.texts(".notice")
        assert len(list(tmp_path.glob(".local/state/patctl/*.db"))) == 1


def test_every_page_says_that_nothing_is_stored(serve, tmp_path, options):
    (tmp_path / ".local").write_text("not a directory")
    with opened_console(serve, tmp_path, options.save) as pages:
        open_cluster(pages, "one")
        for path in ("/", "/events", "/audit", "/silences", "/nothing", "/c/etcd3/one/outages", "/c/etcd3/one"):
            pages.open(path)
            assert "The history is not being stored" in pages.text(".notice"), path
        check_widths(pages, "not-stored")


def test_a_removed_token_ends_the_updates(serve, tmp_path, options):
    def write_tokens(*names):
        (tmp_path / "new").write_text("".join(f"{name} viewer {hashlib.sha256(name.encode()).hexdigest()}\n" for name in names))
        (tmp_path / "new").rename(tmp_path / "tokens")

    write_tokens("anna", "ben")
    with opened_console([*serve, "--tokens", tmp_path / "tokens"], tmp_path, options.save) as pages:
        pages.headers = {"Authorization": "Bearer ben"}
        pages.browser.get(pages.url.replace("://", "://anna:anna@"))
        open_cluster(pages, "one")
        assert pages.text("#live") == "live"
        write_tokens("ben")
        pages.wait("the notice", lambda: "Your access has ended" in pages.text("#away:not([hidden])"), 30)
        assert pages.text("#live") == "no access"
        check_widths(pages, "no-access")
        pages.browser.execute_async_script("renew().then(arguments[0])")
        assert pages.text("#live") == "no access", "also after the browser has dropped the token"


def test_a_removed_cluster_is_reported(serve, etcd, tmp_path, options):
    with opened_console(serve, tmp_path, options.save) as pages:
        open_cluster(pages, "one")
        etcd.control("del", "--prefix", "/service/one/")
        pages.wait("the page of a removed cluster", lambda: "was removed" in pages.text(".lead"), 60)
        assert not pages.texts(".btns")
        check_widths(pages, "removed")


def test_the_selected_row_stays_above_the_footer(pages):
    open_cluster(pages, "shop-32")
    resize(pages, 1280)
    pages.open("/?q=shop-")  # Other rows move when their problems become urgent.
    pages.press(*"j" * 25)
    assert pages.browser.execute_script(
        "return document.querySelector('[data-key].on').getBoundingClientRect().bottom <= document.querySelector('footer').getBoundingClientRect().top")


def test_enter_opens_the_selected_row_and_esc_keeps_the_search(pages):
    pages.open("/?q=shop-07")
    pages.press("/")
    assert pages.browser.execute_script("return getComputedStyle(document.querySelector('.search')).outlineStyle") == "solid"
    pages.picture("search-focus")
    pages.press(Keys.ESCAPE)
    assert pages.browser.find_element(By.NAME, "q").get_property("value") == "shop-07"
    pages.press(Keys.TAB, "j", Keys.ENTER)
    pages.wait("the selected cluster", lambda: pages.browser.current_url.endswith("/c/etcd3/shop-07") and pages.texts(".crumb"))
    pages.press(Keys.ESCAPE)
    pages.wait("the search", lambda: pages.browser.current_url.endswith("/?q=shop-07"))


def test_the_command_for_a_silence_works_and_a_double_click_ends_one(pages, tmp_path):
    pages.open("/silences")
    check_widths(pages, "silences")
    (tmp_path / "token").write_text(pages.console.token)
    for cluster in ("shop-10", "shop-11"):
        command = pages.text(".lead code").replace("CLUSTER", cluster).replace("FILE", str(tmp_path / "token"))
        assert f"--server {pages.url} " in command
        subprocess.run([parts.patctl(), *shlex.split(command)[1:]], check=True)
    pages.open("/silences")
    double_click(pages, "[data-post] button")
    pages.wait("one silence", lambda: pages.texts("main .name") == ["shop-11"])
    assert len(audit(pages, "ends the silence")) == 1


def test_a_double_click_forgets_once(pages):
    pages.open("/c/etcd3/crm")
    pages.wait("the button", lambda: pages.texts("[data-post$='/forget'] button"), 60)
    double_click(pages, "[data-post$='/forget'] button")
    pages.wait("no problem", lambda: not pages.texts(".prob"))
    assert len(audit(pages, "forget the member")) == 1


def test_the_cookie_of_the_link_changes_nothing(pages):
    """A browser sends its cookies to every port of the host, and so to the servers of other users."""
    cookies = pages.browser.get_cookies()
    assert cookies and pages.console.token not in json.dumps(cookies)
    pages.open("/c/etcd3/shop-13/pause")
    pages.browser.execute_script("localStorage.clear()")
    try:
        pages.browser.find_element(By.CSS_SELECTOR, "[data-post$='/execute'] button").click()
        pages.wait("the refusal", lambda: "Use the link" in pages.text("output"))
    finally:
        pages.log_in(pages.console.token)


def test_a_plan_is_not_called_live(pages):
    pages.open("/c/etcd3/shop-12/switchover")
    assert pages.text("#live").startswith("as of ")
    check_widths(pages, "plan")


def test_a_restart_loses_the_operation_and_the_link(pages):
    pages.open("/c/etcd3/shop-12/switchover")
    assert pages.text(".user") == "owner operator" and pages.console.token not in pages.browser.page_source
    pages.click("Switch over to")
    pages.wait("the operation", lambda: "/operations/" in pages.browser.current_url)
    processes.kill(pages.console.process)
    pages.wait("no updates", lambda: pages.text("#live") == "waiting for patctl", 20)
    pages.console.start()
    pages.wait("what has happened", lambda: pages.text("h1") == "This operation is no longer known", 30)
    pages.wait("the new role", lambda: pages.text(".user") == "local user viewer" and pages.texts("h1"))
    assert "only a viewer" in pages.text(".notice")
    check_widths(pages, "lost-operation")

    open_cluster(pages, "shop-12")
    pages.open("/c/etcd3/shop-12/pause")
    assert not pages.texts("[data-post$='/execute']") and "Use the link" in pages.text("main")
    pages.log_in(pages.console.token)
    assert pages.browser.current_url == pages.url + "/" and not pages.texts(".notice")
    assert not (pages.console.folder / ".local").exists(), "the demo has no use for the state directory"
