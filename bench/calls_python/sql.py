"""The calls that need PostgreSQL, through libpatroni and with the plain driver. Each returns the length of the selected value."""
# mypy: disable-error-code="import-not-found,no-untyped-call"

from typing import Any

import django.conf
import django.db
import psycopg.conninfo
import psycopg_pool
import sqlalchemy
from libpatroni import Monitor
from libpatroni.psycopg_pool import ConnectionPool
from libpatroni.sqlalchemy import follow

from . import Call, serve, setting

STATEMENT = setting("STATEMENT")


def query_of(pool: Any) -> Call:
    def call() -> int:
        with pool.connection() as connection:
            return len(connection.execute(STATEMENT).fetchone()[0])
    return call


def query() -> Call:
    return query_of(ConnectionPool(Monitor(setting("SOURCE")), setting("LOGIN"), open=True))


def plain_query() -> Call:
    return query_of(psycopg_pool.ConnectionPool(setting("PLAIN_LOGIN"), open=True))


def unpooled_engine(login: str) -> Any:
    url = sqlalchemy.URL.create("postgresql+psycopg", query=psycopg.conninfo.conninfo_to_dict(login))
    return sqlalchemy.create_engine(url, poolclass=sqlalchemy.pool.NullPool)


def connect_with(engine: Any) -> Call:
    def call() -> int:
        with engine.connect() as connection:
            return len(connection.scalar(sqlalchemy.text(STATEMENT)))
    return call


def connect_sqlalchemy() -> Call:
    engine = unpooled_engine(setting("LOGIN"))
    follow(engine, Monitor(setting("SOURCE")))
    return connect_with(engine)


def plain_connect_sqlalchemy() -> Call:
    return connect_with(unpooled_engine(setting("PLAIN_LOGIN")))


def request_of_django(login: str, **database: object) -> Call:
    options = psycopg.conninfo.conninfo_to_dict(login)
    django.conf.settings.configure(DATABASES={"default": {"NAME": options.pop("dbname"), "OPTIONS": options, **database}})

    def call() -> int:
        with django.db.connection.cursor() as cursor:
            cursor.execute(STATEMENT)
            length = len(cursor.fetchone()[0])
        django.db.close_old_connections()  # As after each request. Without CONN_MAX_AGE, that closes the connection.
        return length
    return call


def connect_django() -> Call:
    return request_of_django(setting("LOGIN"), ENGINE="libpatroni.django", PATRONI={"source": setting("SOURCE")})


def plain_connect_django() -> Call:
    return request_of_django(setting("PLAIN_LOGIN"), ENGINE="django.db.backends.postgresql")


serve(query, plain_query, connect_sqlalchemy, plain_connect_sqlalchemy, connect_django, plain_connect_django)
