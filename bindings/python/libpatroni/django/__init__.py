"""A database backend for Django, with psycopg or psycopg2.

    DATABASES = {"default": {"ENGINE": "libpatroni.django", "NAME": "app", "USER": "app", "PATRONI": {"source": "etcd3://10.0.0.1"}}}

`PATRONI` has the arguments of `Monitor`, including its credentials, and `select` for those of `Monitor.select`, such as `{"target": "replica"}`.
Databases with the same arguments share one Monitor, which starts at the first connection. `HOST` and `PORT` are ignored. With a pooler in
`select`, the default of `DISABLE_SERVER_SIDE_CURSORS` is True.

With psycopg 3, `"OPTIONS": {"pool": True}` uses a `libpatroni.psycopg_pool.ConnectionPool` in each process. A dictionary
instead of `True` has its options. The default of its `timeout` is the `wait` of `select`.
"""
