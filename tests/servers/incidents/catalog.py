"""All incidents by name. scripts/test runs this module to list them, before pytest is installed."""

from . import changes, clients, failover, replication, risks, startup, writes
from .incident import Incident

MODULES = (clients, changes, risks, replication, writes, startup, failover)  # The longest incidents start first.
INCIDENTS = {name: found for module in MODULES for name, found in vars(module).items()
             if isinstance(found, type) and issubclass(found, Incident) and name.islower()}

if __name__ == "__main__":
    print(*INCIDENTS, sep="\n")
