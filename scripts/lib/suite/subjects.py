"""The programs and libraries that each step of the full test is for. After a fix of another one, its result still holds."""

import fnmatch

CLIENT = ("src/client/*",)
DIAGNOSTICS = ("src/diagnostics/*",)
MAINTENANCE = ("src/maintenance/*",)
SIMULATOR = ("simulator/*", "apps/patctl-demo/*")
PATCTL = ("apps/patctl/*",)
DROP_INS = ("apps/compat/*",)
CONSOLE = ("apps/console/*", "apps/daemon_support/*")
FOLLOW = ("apps/follow/*", "apps/daemon_support/*")
ROUTER = ("apps/patroni-router/*", "apps/daemon_support/*")

LIBRARIES = CLIENT + DIAGNOSTICS + MAINTENANCE + SIMULATOR
# A change of any other file, such as a public header, repeats every step that depends on it.
PRODUCTS = LIBRARIES + PATCTL + DROP_INS + CONSOLE + FOLLOW + ROUTER

# The first pattern that matches the name of a step decides. A step without one is for all products, as are the steps of CI.
SUBJECTS = {
    # These three include the seeds of CI.
    "simulation/1-250": PRODUCTS,
    "simulation/containers": PRODUCTS,
    "simulation/start-in-outage": PRODUCTS,
    "simulation/*": CLIENT + SIMULATOR,
    "chaos/*": CLIENT + MAINTENANCE + FOLLOW + ROUTER,
    "leader_lock/*": CLIENT + FOLLOW + ROUTER,
    "pods/*": CLIENT + FOLLOW + ROUTER,
    "failover": CLIENT + FOLLOW + ROUTER,
    "patronis/*": CLIENT,
    "status_reports/*": CLIENT + PATCTL,
    "write_checks/*": CLIENT + PATCTL + CONSOLE,
    "incidents/*": DIAGNOSTICS + PATCTL,
    "systemd/*": DIAGNOSTICS + PATCTL,
    "browser/*": CONSOLE,
    "day": CONSOLE + SIMULATOR,
    "hosts": CONSOLE,
    "sweeps": LIBRARIES,
    "headers/*": (),
    "fuzz": CLIENT + DIAGNOSTICS + PATCTL + DROP_INS + ROUTER,
    "installs": FOLLOW,
    "drivers/*": FOLLOW,
    "toolchains": LIBRARIES,
    "places/*": (),
    "one_host/test_incidents_kubernetes": DIAGNOSTICS + PATCTL,
    "one_host/test_pager": CONSOLE,
    "one_host/test_patronictl_tour": DROP_INS + MAINTENANCE,
    "one_host/test_pg_hba": DIAGNOSTICS + MAINTENANCE + PATCTL,
    "one_host/test_router_*": ROUTER,
    "one_host/test_setting_verdicts": DIAGNOSTICS + MAINTENANCE,
    "one_host/test_simulated_etcd": SIMULATOR,
    "one_host/test_situations": CLIENT + DIAGNOSTICS + PATCTL,
    "one_host/test_store*": CLIENT + PATCTL,
    "one_host/test_tour": CLIENT,
    "one_host/test_two_sites": CLIENT + MAINTENANCE + PATCTL,
}


def subjects_of(step_name: str) -> tuple[str, ...]:
    """Returns the patterns of their files."""
    for pattern, subjects in SUBJECTS.items():
        if fnmatch.fnmatchcase(step_name, pattern):
            return subjects
    return PRODUCTS
