"""Which lines of `patctl follow` renew the permission to write."""

import math
import types

from libpatroni.write_permission import WritePermission

CLUSTER = ("demo", None)
WRITER = types.SimpleNamespace(scope="demo", group=None, is_for_writes=True)


def test_a_new_process_renews_it_only_after_it_has_found_the_primary():
    permission = WritePermission()
    permission.on_alive(0)
    permission.on_selected(CLUSTER)
    permission.on_process_ended()
    permission.on_alive(3600)
    permission.on_writable(("other", None))
    assert permission.has_ended(WRITER)
    permission.on_writable(CLUSTER)
    assert not permission.has_ended(WRITER)
    permission.on_alive(7200)
    assert permission.seconds_left(WRITER) > 3600


def test_an_older_patctl_sets_no_limit():
    permission = WritePermission()
    permission.on_alive(None)
    permission.on_selected(CLUSTER)
    assert permission.seconds_left(WRITER) == math.inf
