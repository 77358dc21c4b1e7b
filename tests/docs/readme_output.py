"""Checks that the README shows the output of this command below its program:  readme_output.py COMMAND..."""

import re
import subprocess
import sys

from documents import read

shown = re.search(r"^\$ \./scripts/demo examples/01_status\.cpp.*\n([^`]*)```", read("README.md"), re.MULTILINE)
printed = subprocess.run(sys.argv[1:], stdout=subprocess.PIPE, text=True, check=True).stdout
if not shown or shown[1] != printed:
    sys.exit(f"The README does not show this output of examples/01_status.cpp:\n{printed}")
