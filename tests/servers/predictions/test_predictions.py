"""Compares patctl with Patroni's own functions.

Each other module is a question. It creates random cases, which depend only on --seed and their number. It runs patctl and the functions of an
installed Patroni, and compares the results.
"""

import importlib
import random

import pytest
from lab import parts


def pytest_generate_tests(metafunc):
    options = metafunc.config.option
    questions = ["configuration", "places", "member_list", "switchover", "takeover"]
    if options.patroni in (None, parts.MODERN, parts.NEWEST):  # Older versions read the file differently.
        questions.append("store")
    metafunc.parametrize("question", questions, indirect=True, scope="module")
    metafunc.parametrize("number", range(options.cases))


@pytest.fixture(scope="module")
def question(request, patroni):
    """Its module imports the chosen Patroni."""
    parts.patctl()
    parts.library("psycopg2")  # The one beside Patroni is compiled for another Python.
    with pytest.MonkeyPatch.context() as patch:
        for folder in parts.venv(patroni).glob("lib/python3*/site-packages"):
            patch.syspath_prepend(folder)
        assert importlib.import_module("patroni.version").__version__ == patroni, "an earlier test has imported another Patroni"
        yield importlib.import_module(f"predictions.{request.param}")


def test_prediction(question, number, options):
    if difference := question.check(random.Random(f"{options.seed} {number}")):
        pytest.fail(difference)
