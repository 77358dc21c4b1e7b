"""What all parts of scripts/test share."""

import dataclasses

import needs
from jobs import Job, Load

OFFLINE = "scripts/lib/offline"  # runs a test without access to other hosts

# What steps read, beside the files on which every step depends (inputs.py).
EVERYTHING = ("*",)
LAB_FILES = ("tests/servers/lab/*",)


@dataclasses.dataclass(frozen=True)
class Options:
    preset: str  # the build with which most parts test: dev or asan
    is_full: bool  # whether the integration tests include the long ones, and those for Consul and Kubernetes; more random cases

    @property
    def whole_build(self) -> Job:
        if self.is_full and self.preset == "dev":  # The unit tests run with the sanitizers.
            return needs.PROGRAMS
        return needs.build(self.preset)

    @property
    def short_build(self) -> Job:
        """Returns the build for the default parts."""
        if self.preset == "dev":
            return needs.build("dev", "tests", f"patctl patroni-router {needs.UNIT_TESTS} capability_table")
        return self.whole_build

    @property
    def for_long_tests(self) -> "Options":
        """With --full, these need no sanitizers, because shorter tests run the same code with them."""
        return dataclasses.replace(self, preset="dev") if self.is_full else self

    @property
    def load(self) -> Load:
        """Returns the load of a test on one host. Programs with sanitizers need so much time that four tests starve their servers."""
        return Load.WAITS if self.preset == "dev" else Load.LAB

    @property
    def offline(self) -> str:
        return offline_with(self.preset)


def offline_with(preset: str) -> str:
    """Returns the beginning of a command that tests the programs of this build."""
    return f'{OFFLINE} env PATCTL="$PWD"/build/{preset}/bin/patctl'
