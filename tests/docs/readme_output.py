"""Checks that the README shows the output of this command below its program:  readme_output.py COMMAND...

A command that ends in `failover` is compared with the second program, and any other one with the first.
"""

import re
import subprocess
import sys

from documents import read

demo = "failover" if sys.argv[-1] == "failover" else "examples/01_status.cpp"
shown = re.search(rf"^\$ \./scripts/demo {re.escape(demo)}.*\n([^`]*)```", read("README.md"), re.MULTILINE)
printed = subprocess.run(sys.argv[1:], stdout=subprocess.PIPE, text=True, check=True).stdout
if not shown or shown[1] != printed:
    sys.exit(f"The README does not show this output of scripts/demo {demo}:\n{printed}")
