"""Tests the searches for clusters and events, and their counts, in Chromium."""

import json
import re
import urllib.parse
import urllib.request

import pytest
from selenium.webdriver.common.keys import Keys


def search(pages, path, words):
    pages.open(f"{path}?q={urllib.parse.quote(words)}")


def counted_links(pages, selector):
    """Returns the path and the count of each link."""
    return pages.browser.execute_script(
        "return [...document.querySelectorAll(arguments[0])].map((one) => [one.parentNode.pathname + one.parentNode.search, one.innerText])", f"{selector} b")


@pytest.fixture
def phone(pages):
    pages.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": 400, "height": 800, "deviceScaleFactor": 1, "mobile": True})
    yield pages
    pages.browser.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})


@pytest.fixture(scope="module", autouse=True)
def settled_fleet(pages):
    pages.open()
    pages.wait("the problems of the demo", lambda: pages.text("h1") == "Writes are down in two clusters, and one more needs attention now", 60)


@pytest.fixture(scope="module")
def outage(pages):
    """Switches shop-01 over, and returns the event."""
    members = pages.get("/api/v1/clusters/etcd3/shop-01")["status"]["clusters"][0]["members"]
    api = next(one["api_url"] for one in members if one["name"] == "shop-01-1")
    urllib.request.urlopen(api + "/switchover", json.dumps({"leader": "shop-01-1", "candidate": "shop-01-2"}).encode(), timeout=30).close()

    def events():
        return pages.get("/api/v1/events?q=cluster:shop-01+kind:outage")["events"]
    pages.wait("its event", events, 20)
    return events()[0]


@pytest.mark.usefixtures("outage")
@pytest.mark.parametrize(("path", "links", "rows"), [("/", "aside a", "[data-key]"), ("/events", ".filters a", ".log .text")])
def test_each_count_equals_the_rows_behind_its_link(pages, path, links, rows):
    def counts_agree():
        pages.open(path)
        counts = counted_links(pages, links)
        assert len(counts) > 2, counts
        for link, count in counts:
            pages.open(link)
            if str(len(pages.texts(rows))) != count:
                return False
        return True
    pages.wait("equal counts, between two new problems of the demo", counts_agree, 60)


def test_an_outage_is_found_by_that_word_and_by_its_times(pages, outage):
    search(pages, "/events", "cluster:shop-01 outage")
    shown = pages.text(".log .num")
    assert re.fullmatch(r"\d\d:\d\d:\d\d", shown), shown
    began = outage["outage_began"][:19].replace("T", " ")
    for words in ("outage", "kind:outage", f"from:{outage['at'][:10]} {shown}", f"from:{began} to:{began}", began):
        search(pages, "/events", words)
        assert any("Switchover from shop-01-1" in text for text in pages.texts(".log .text")), words
    pages.open("/events")
    pages.picture("events")
    pages.click("shop-01")
    pages.wait("the page of the cluster", lambda: pages.browser.current_url.endswith("/c/etcd3/shop-01"))


@pytest.mark.parametrize(("path", "words", "hint"), [
    ("/", "problem:lag", "lagging"),
    ("/", "verdict:healthy", "ok, degraded"),
    ("/", "patroni:abc", "a version, such as"),
    ("/", "host: db9", "The hosts are 127."),
    ("/", "crm-2 leads", "must be the leader"),
    ("/events", "from:noon", "a time in UTC"),
    ("/events", "cluster:shop", "whole name")])
def test_a_search_that_cannot_match_says_why(pages, path, words, hint):
    pages.open(path)
    pages.type("q", words, Keys.ENTER)
    pages.wait("the hint", lambda: hint in pages.text("main"))
    assert not pages.texts("main .name")
    pages.picture("hint-" + words.split(":")[0].split()[0])


def test_a_phone_shows_the_paused_clusters_as_such(phone):
    search(phone, "/", "paused")
    assert phone.text("h1") == "1 cluster matches “paused”"
    assert [row.split()[:2] for row in phone.texts("[data-key]")] == [["warehouse", "paused"]]
    phone.picture("phone-paused")


@pytest.mark.usefixtures("outage")
def test_a_phone_has_room_for_results_and_hints(phone):
    for name, path, words in (("events", "/events", ""), ("hint", "/", "problem:lag"), ("fleet", "/", "")):
        search(phone, path, words)
        assert phone.browser.execute_script("return document.documentElement.scrollWidth") <= 400, name
        phone.picture(f"phone-search-{name}")


def test_long_names_are_not_cut_by_their_cells(pages):
    """The demo has short names, so a script writes long ones into rows with and without a problem."""
    search(pages, "/", "-now")
    overflows = pages.browser.execute_script("""
        window.fetch = () => new Promise(() => {});  // An update would restore the names.
        const names = [...document.querySelectorAll('.list .name')];
        return [names[0], names[5]].map((name) => {
            name.textContent = 'payments_production_blue_europe_west_primary';
            return name.closest('td').scrollWidth - name.closest('td').clientWidth })""")
    assert overflows == [0, 0]
    pages.picture("long-names")
