"""The calls through the package libpatroni."""

from libpatroni import Monitor  # type: ignore[import-not-found,unused-ignore]

from . import Call, serve, setting

SCOPE = setting("SCOPE")


def new_monitor() -> Monitor:
    return Monitor(setting("SOURCE"), setting("FOLLOWED") or None, options=[f"--cacert={setting('CA')}"] if setting("CA") else [])


def address_of_primary(monitor: Monitor) -> str:
    selection = monitor.select(scope=SCOPE)
    return f"{selection.host}:{selection.port}"


def started_monitor() -> Monitor:
    monitor = new_monitor()
    address_of_primary(monitor)
    return monitor


def discover() -> Call:
    monitor = started_monitor()
    return lambda: len(monitor.discover().members)


def status() -> Call:
    monitor = started_monitor()
    return lambda: sum(member.healthy for cluster in monitor.status_report().clusters if cluster.verdict == "ok" for member in cluster.members)


def get() -> Call:
    monitor, member = started_monitor(), setting("MEMBER")
    return lambda: monitor.get(member, "/patroni", scope=SCOPE).json()["role"]


def config() -> Call:
    monitor = started_monitor()
    return lambda: monitor.config(scope=SCOPE).settings["ttl"]


def primary() -> Call:
    monitor = started_monitor()
    return lambda: address_of_primary(monitor)


def start() -> Call:
    def call() -> str:
        with new_monitor() as monitor:
            return address_of_primary(monitor)
    return call


def switchover() -> Call:
    monitor = started_monitor()
    return lambda: monitor.prepare("switchover", scope=SCOPE).refusal or "possible"


serve(discover, status, get, config, primary, start, switchover)
