"""The files on which the result of a step depends, and their hash."""

import fnmatch
import functools
import hashlib
import os
import pathlib
import shutil
import subprocess

from jobs import Job, Step
from subjects import PRODUCTS, subjects_of

# No step depends on these two.
SAVED_RESULTS = "tests/results.json"
KNOWN_FINDINGS = "tests/known-findings.txt"

GENERATED_DIRECTORIES = ("build", ".git", "__pycache__", ".*_cache")

# Only a step that names one of these files depends on it. Every step depends on all other files.
# So a new directory causes needless runs at worst. In a pattern, * also matches a slash.
SPECIFIC = (
    "*.md", ".ci/*", ".github/*", "bench/*", "bindings/*", "conanfile.py", "mkdocs.yml", "tests/fuzz/*",
    "scripts/api-reference", "scripts/fuzz", "scripts/lint", "scripts/manual", "scripts/package*", "scripts/release", "scripts/test",
    "scripts/lib/debian_root.bash", "scripts/lib/packaging.bash", "scripts/lib/site/*", "scripts/lib/suite/needs.py", "scripts/lib/suite/*parts.py", "scripts/lib/tidy",
    "tests/servers/browser/*", "tests/servers/chaos/*", "tests/compat/*", "tests/packaging/conan/*", "tests/docs/check_*", "tests/packaging/examples/*",
    "tests/recorded/drop_ins/*", "tests/packaging/headers/*", "tests/servers/hosts/*", "tests/servers/incidents/*", "tests/packaging/installs/*", "tests/servers/lab/*",
    "tests/servers/one_host/test_*", "tests/servers/leader_lock/*", "tests/servers/predictions/*", "tests/packaging/packages/*", "tests/recorded/postmortem/*", "tests/scripts/*", "tests/support/*",
    "tests/servers/pods/*", "tests/servers/write_checks/*", "tests/packaging/release/*", "tests/simulation/*", "tests/servers/systemd/*", "tests/servers/status_reports/*", "tests/unit/*",
)


@functools.cache
def matches(path: str, patterns: tuple[str, ...]) -> bool:
    return any(fnmatch.fnmatchcase(path, pattern) for pattern in patterns)


def depends_on(step: Step, path: str) -> bool:
    return not matches(path, SPECIFIC) or matches(path, step.reads)


def is_repeated_for(step: Step, path: str) -> bool:
    """Returns whether a step that has passed must run again after a fix of this file."""
    return depends_on(step, path) and (not matches(path, PRODUCTS) or matches(path, subjects_of(step.name)))


def commands_of(job: Job) -> list[str]:
    """A step also changes with the options of its builds."""
    return [job.command, *(command for need in job.needs for command in commands_of(need))]


def content_hash(path: pathlib.Path) -> str:
    if path.is_symlink():
        return f"link to {os.readlink(path)}"
    mode = "executable" if os.access(path, os.X_OK) else "plain"
    return f"{mode} {hashlib.sha256(path.read_bytes()).hexdigest()}"


def git(root: pathlib.Path, *arguments: str) -> str | None:
    """Returns the output, or None in a source archive. git also refuses the clone of another user, for example in a container."""
    if not (root / ".git").exists() or not shutil.which("git"):
        return None
    ended = subprocess.run(["git", *arguments], cwd=root, capture_output=True, check=False)
    return os.fsdecode(ended.stdout) if ended.returncode == 0 else None


def has_uncommitted_changes(root: pathlib.Path) -> bool:
    return bool(git(root, "--no-optional-locks", "status", "--porcelain", "--untracked-files=all", "--", f":!{SAVED_RESULTS}", f":!{KNOWN_FINDINGS}"))


def source_files(root: pathlib.Path) -> set[str]:
    """In a source archive, the sources are all files outside the directories that builds and tests create."""
    listed = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
    if listed is not None:
        return set(listed.split("\0"))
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
        head = git(root, "rev-parse", "--short=8", "HEAD") or ""
        self.commit = "" if has_uncommitted_changes(root) else head.strip()  # Empty: no commit has these sources.

    def times_for(self, step: Step) -> dict[str, int]:
        """Returns when the files of a step were last changed. Unlike the hash, that also shows a change that was undone."""
        return {path: time for path, time in self._changed_at.items() if depends_on(step, path)}

    def hash_for(self, step: Step) -> str:
        """Covers all files on which the step depends."""
        return self._hash(step, [path for path in self._hashes if depends_on(step, path)])

    def subject_hash_for(self, step: Step) -> str:
        """Leaves out the programs and libraries that the step is not for."""
        return self._hash(step, [path for path in self._hashes if is_repeated_for(step, path)])

    def _hash(self, step: Step, paths: list[str]) -> str:
        files = [(path, self._hashes[path]) for path in paths]
        return hashlib.sha256(ascii((commands_of(step), step.may_skip, files)).encode()).hexdigest()
