"""The diagnosis and the changes in Chromium, with simulated clusters."""

import pytest


def look_at(pages, name):
    """The page must also fit on a phone."""
    pages.picture(name)
    pages.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {"width": 390, "height": 844, "deviceScaleFactor": 1, "mobile": False})
    try:
        pages.picture(name + "-phone")
        assert pages.browser.execute_script("return document.documentElement.scrollWidth") <= 390
    finally:
        pages.browser.execute_cdp_cmd("Emulation.clearDeviceMetricsOverride", {})


def diagnose(pages, cluster):
    """Returns the findings. The console shares its last diagnosis for some seconds."""
    path = f"/api/v1/clusters/etcd3/{cluster}/doctor"
    before = pages.get(path)["began"]
    pages.wait("a new diagnosis", lambda: pages.post(path, {})["began"] != before, 20)
    pages.open(f"/c/etcd3/{cluster}/doctor")
    pages.wait("its end", lambda: pages.text(".lead").startswith("As of"), 20)
    return " ".join(pages.texts(".finding h2"))


@pytest.fixture(scope="module")
def gone_member(pages):
    pages.open("/c/etcd3/crm")
    pages.wait("crm-3 is gone", lambda: "Forget crm-3" in pages.text("#page"), 90)


def test_a_cluster_without_a_candidate_is_not_said_to_recover(pages):
    pages.open("/c/etcd3/checkout")
    pages.wait("the advice", lambda: "Patroni promotes it only without that tag" in pages.text(".advice"), 30)
    assert "usually" not in pages.text("#page")
    look_at(pages, "no-candidate")


def test_the_plan_of_a_rolling_restart_ends_with_the_switchover(pages):
    pages.open("/c/etcd3/shop-01/restart?all=1")
    steps = pages.texts(".facts b")
    assert [step.split()[0] for step in steps] == ["restart", "restart", "switch"], steps
    look_at(pages, "rolling-plan")


def test_a_failover_that_needs_a_choice_is_not_called_impossible(pages):
    pages.open("/c/etcd3/billing/failover")
    assert "billing-2" in pages.text(".choice a")
    assert pages.texts(".alarm") == []
    look_at(pages, "failover-choice")


def test_a_switchover_without_a_loss_is_green(pages):
    pages.open("/c/etcd3/shop-02/switchover?member=shop-02-2&at=once")
    pages.click("Switch over to shop-02-2")
    pages.wait("the result", lambda: pages.text(".calm").startswith("Done after"), 90)
    assert pages.texts(".alarm, .lead.warn") == []
    look_at(pages, "done")


@pytest.mark.usefixtures("gone_member")
def test_the_diagnosis_knows_a_member_that_is_gone(pages):
    assert "crm-3" in diagnose(pages, "crm")
    assert "No cause was found" not in pages.text("#page")
    assert ".." not in pages.text("#page")
    assert "PATH" not in pages.text("#page")
    look_at(pages, "diagnosis")


@pytest.mark.usefixtures("gone_member")
def test_a_forgotten_member_is_gone_from_diagnoses_and_plans(pages):
    pages.open("/c/etcd3/crm")
    pages.click("Forget crm-3")
    pages.wait("crm-3 is forgotten", lambda: "Forget crm-3" not in pages.text("#page"))
    assert "crm-3" not in diagnose(pages, "crm")
    pages.open("/c/etcd3/crm/restart?all=1")
    assert pages.text("form.end button") == "Restart all members", pages.text("#page")
