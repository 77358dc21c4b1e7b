"""Works like main.cpp:  tour.py SOURCE [SCOPE]

The line `get` prints the name and the reported scope of each container.
"""

import sys

from libpatroni import Monitor

with Monitor(*sys.argv[1:]) as monitor:
    for line in sys.stdin:
        if line == "status\n":
            for cluster in monitor.status_report().clusters:
                for member in cluster.members:
                    print(cluster.scope, member.name, member.role, "healthy" if member.healthy else "unhealthy")
        elif line == "list\n":
            for container in monitor.discover().members:
                print(container.name)
        else:
            for container in monitor.discover().members:
                print(container.name, monitor.get(container.name, "/patroni").json()["patroni"]["scope"])
        print("end", flush=True)
