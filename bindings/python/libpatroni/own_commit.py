"""Finds a COMMIT in the text of statements. conformance/own_commits.txt has the cases."""

from __future__ import annotations

import re

#: A comment, or else the group `token`: a string, a name, a word or any other character.
TOKEN = re.compile(r"""--[^\n]* | /\*.*?(?:\*/|\Z)
                       | (?P<token> [Ee]'(?:\\.|''|[^'])*+'? | '[^']*'? | "[^"]*"? | (?P<tag>\$\w*\$).*?(?:(?P=tag)|\Z) | \w[\w$]* | \S)""",
                   re.DOTALL | re.VERBOSE)


def has_commit(statements: str) -> bool:
    """Whether one of these SQL statements is COMMIT or END."""
    has_several = ";" in statements.rstrip("; \t\n")
    is_first_word, has_function_body = True, False  # BEGIN ATOMIC ...; END
    for match in TOKEN.finditer(statements):
        if token := match["token"]:
            word = token.lower()
            if is_first_word and (word == "commit" or (word == "end" and not has_function_body)):
                return True
            if not has_several:
                break
            has_function_body |= word == "atomic"
            is_first_word = word == ";"
    return False
