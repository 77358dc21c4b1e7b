"""The table conformance/own_commits.txt, which also tests C++ and Go."""

from conftest import REPOSITORY

from libpatroni.own_commit import has_commit


def test_a_commit_is_found_as_in_the_table():
    for row in (REPOSITORY / "conformance" / "own_commits.txt").read_text(encoding="utf-8").splitlines()[1:]:
        commits, statement = row.split(maxsplit=1)
        assert has_commit(statement.replace("~", "\n")) == (commits == "yes"), statement
