#!/usr/bin/env python3
"""Checks that C++, Python and Go have the current table of conformance/pooler_logins.txt."""

import subprocess
import sys

from documents import ROOT

sys.exit(subprocess.run([sys.executable, ROOT / "scripts/generate/pooler_logins", "--check"], check=False).returncode)
