"""The files on which the result of a step depends, and their hash."""

import fnmatch
import functools
import hashlib
import os
import pathlib
import shutil
import subprocess

from jobs import Job, Step

# No step depends on these two.
SAVED_RESULTS = "tests/results.json"
KNOWN_FINDINGS = "tests/known-findings.txt"

GENERATED_DIRECTORIES = ("build", ".git", "__pycache__", ".*_cache")

# Only a step that names one of these files depends on it. Every step depends on all other files.
# So a new directory causes needless runs at worst. In a pattern, * also matches a slash.
SPECIFIC = (
    "*.md", ".ci/*", ".github/*", "bench/*", "bindings/*", "conanfile.py", "tests/fuzz/*",
    "scripts/api-reference", "scripts/fuzz", "scripts/lint", "scripts/package*", "scripts/release", "scripts/test",
    "scripts/lib/debian_root.bash", "scripts/lib/packaging.bash", "scripts/lib/suite/needs.py", "scripts/lib/suite/*parts.py", "scripts/lib/tidy",
    "tests/servers/browser/*", "tests/servers/chaos/*", "tests/compat/*", "tests/packaging/conan/*", "tests/docs/check_*", "tests/packaging/examples/*",
    "tests/recorded/drop_ins/*", "tests/packaging/headers/*", "tests/servers/hosts/*", "tests/servers/incidents/*", "tests/packaging/installs/*", "tests/servers/lab/*",
    "tests/servers/one_host/test_*", "tests/servers/leader_lock/*", "tests/servers/predictions/*", "tests/packaging/packages/*", "tests/recorded/postmortem/*", "tests/scripts/*", "tests/support/*",
    "tests/servers/write_checks/*", "tests/packaging/release/*", "tests/simulation/*", "tests/servers/systemd/*", "tests/servers/status_reports/*", "tests/unit/*",
)


@functools.cache
def matches(path: str, patterns: tuple[str, ...]) -> bool:
    return any(fnmatch.fnmatchcase(path, pattern) for pattern in patterns)


def depends_on(step: Step, path: str) -> bool:
    return not matches(path, SPECIFIC) or matches(path, step.reads)


def commands_of(job: Job) -> list[str]:
    """A step also changes with the options of its builds."""
    return [job.command, *(command for need in job.needs for command in commands_of(need))]


def content_hash(path: pathlib.Path) -> str:
    if path.is_symlink():
        return f"link to {os.readlink(path)}"
    mode = "executable" if os.access(path, os.X_OK) else "plain"
    return f"{mode} {hashlib.sha256(path.read_bytes()).hexdigest()}"


def source_files(root: pathlib.Path) -> set[str]:
    """In a source archive, the sources are all files outside the directories that builds and tests create."""
    if (root / ".git").exists() and shutil.which("git"):
        command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
        listed = subprocess.run(command, cwd=root, capture_output=True, check=False)
        if listed.returncode == 0:  # git refuses the clone of another user, for example in a container.
            return set(os.fsdecode(listed.stdout).split("\0"))
    found: set[str] = set()
    for parent, directories, files in os.walk(root):
        directories[:] = [name for name in directories if not matches(name, GENERATED_DIRECTORIES)]
        found.update(os.path.relpath(os.path.join(parent, name), root) for name in files)
    return found


class Sources:
    """The files of a checkout at one moment: committed or not, but without those that git ignores."""

    def __init__(self, root: pathlib.Path) -> None:
        paths = sorted(source_files(root) - {SAVED_RESULTS, KNOWN_FINDINGS})
        self._hashes = {path: content_hash(root / path) for path in paths if (root / path).is_file() or (root / path).is_symlink()}
        self._changed_at = {path: (root / path).lstat().st_ctime_ns for path in self._hashes}

    def times_for(self, step: Step) -> dict[str, int]:
        """Returns when the files of a step were last changed. Unlike the hash, that also shows a change that was undone."""
        return {path: time for path, time in self._changed_at.items() if depends_on(step, path)}

    def hash_for(self, step: Step) -> str:
        files = [(path, content) for path, content in self._hashes.items() if depends_on(step, path)]
        return hashlib.sha256(ascii((commands_of(step), step.may_skip, files)).encode()).hexdigest()
