"""A shop's front page: its goods from PostgreSQL, the number of visitors from Redis."""

import os
from wsgiref.simple_server import make_server
from wsgiref.types import StartResponse, WSGIEnvironment

import pg8000.native
import redis

visitors = redis.Redis()


def page(environ: WSGIEnvironment, start_response: StartResponse) -> list[bytes]:
    database = pg8000.native.Connection("postgres", host="127.0.0.1", database="shop", password=os.environ["DATABASE_PASSWORD"])
    goods = ", ".join(f"{name} {price}" for name, price in database.run("SELECT name, price FROM goods ORDER BY name"))
    database.close()
    start_response("200 OK", [("Content-Type", "text/plain")])
    return [f"{goods}; visitor {visitors.incr('visitors')}\n".encode()]


make_server("127.0.0.1", 8000, page).serve_forever()
