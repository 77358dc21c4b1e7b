"""The pages, the diagnosis and the changes of a console must know the same members."""

from .waiting import wait_until


class Console:
    """`call(path, body=None)` returns a document of the API. It posts the body as an operator."""

    def __init__(self, call, store, scope):
        self.call, self.cluster = call, {"store": store, "scope": scope}
        self.path = f"/api/v1/clusters/{store}/{scope}"

    def roles(self):
        return {one["name"]: one["role"] for one in self.call(self.path)["status"]["clusters"][0]["members"]}

    def findings(self):
        """Of a new diagnosis. The console shares the last one for some seconds."""
        before = self.call(self.path + "/doctor")["began"]
        wait_until("a new diagnosis", lambda: self.call(self.path + "/doctor", {})["began"] != before, 30, 0.5)
        ended = wait_until("the end of the diagnosis", lambda: (now := self.call(self.path + "/doctor"))["ended"] and now, 30, 0.5)
        assert ended["error"] is None, ended
        return ended["findings"]

    def plan_restart(self):
        return self.call("/api/v1/plans", self.cluster | {"action": "restart"})

    def execute(self, plan):
        self.call(f"/api/v1/plans/{plan['id']}/execute", {})
        return wait_until("the end of the change", lambda: (now := self.call(f"/api/v1/operations/{plan['id']}")["operation"])["ended"] and now, 240, 0.5)


def check_forget(console, removed):
    """Patroni on the member `removed` has been stopped. After Forget, all other members can be restarted."""
    wait_until(f"{removed} is gone", lambda: console.roles().get(removed) == "gone", 90, 0.5)
    assert removed in [one["member"] for one in console.findings()]
    assert removed in console.plan_restart()["refusal"]

    console.call(console.path + "/forget", {"member": removed})
    assert removed not in [one["member"] for one in console.findings()]
    plan = console.plan_restart()
    assert plan["refusal"] is None, plan
    ended = console.execute(plan)
    assert ended["outcome"] == "done", ended
