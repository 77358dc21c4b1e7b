"""Runs a script with the log of REQUEST_LOG in tests/servers/chaos/witnesses.py:  logged_old_patroni.py run.py CONFIG.yml

Patroni 0.90 has no settings for its log.
"""

import logging
import runpy
import sys

logging.basicConfig(format="%(created).3f %(levelname)s: %(message)s", level=logging.INFO)
logging.getLogger("patroni.api").setLevel(logging.DEBUG)
del sys.argv[0]
runpy.run_path(sys.argv[0], run_name="__main__")
