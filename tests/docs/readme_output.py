"""Checks that the README shows the output of this command:  readme_output.py COMMAND...

The last word of the command says which output that is: `failover`, `status` (of patctl-demo), or otherwise the first program's.
"""

import re
import subprocess
import sys

from documents import read

PROMPTS = {"failover": "./scripts/demo failover", "status": "patctl status --registrator"}
GROWING_LAG = re.compile(r"(?<=lagging, )[1-9]\d+(?= s behind)")  # It includes the time that the program takes.

prompt = PROMPTS.get(sys.argv[-1], "./scripts/demo examples/01_status.cpp")
shown = re.search(rf"^\$ {re.escape(prompt)}.*\n([^`]*)```", read("README.md"), re.MULTILINE)
printed = subprocess.run(sys.argv[1:], stdout=subprocess.PIPE, text=True, check=True).stdout
if sys.argv[-1] == "status":  # The first scene, up to its advice.
    printed = printed.partition(f"$ {prompt}")[2].partition("\n")[2].partition("Next:")[0]
if not shown or GROWING_LAG.sub("", shown[1]) != GROWING_LAG.sub("", printed):
    sys.exit(f"The README does not show this output of {prompt}:\n{printed}")
