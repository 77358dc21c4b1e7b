"""A program that computes for longer than the write permission lasts, so that the lines of patctl wait."""

import os
import subprocess
import sys

import pytest

#: Its permission is renewed as long as it runs.
PATCTL = """
import datetime, json, sys, threading, time
lock = threading.Lock()
def send(**fields):
    with lock:
        at = datetime.datetime.now(datetime.timezone.utc).isoformat()
        print(json.dumps({"format": "patroni.follow/1", "revision": 1, "at": at, "error": None, "why": None, **fields}), flush=True)
def beat():
    while True:
        send(event="alive", write_permission=1.5)
        time.sleep(0.1)
threading.Thread(target=beat, daemon=True).start()
time.sleep(0.2)
postgres = {"host": "127.0.0.1", "port": 1}
for line in sys.stdin:
    send(event="answer", id=json.loads(line)["id"],
         answer={"scope": "demo", "group": None, "postgres": postgres, "address": postgres, "generation": 1,
                 "member": {"name": "pg1", "postgres": postgres}})
"""
PROGRAM = """
import ctypes, socket, sys, time
from libpatroni import Guard, Monitor, channel
channel.SILENCE_LIMIT = 1.9
with Monitor("etcd3://127.0.0.1:1", program=sys.argv[1]) as monitor, socket.create_server(("127.0.0.1", 0)) as server:
    connection = socket.create_connection(server.getsockname())
    guard = Guard(monitor, monitor.select())
    guard.watch(connection.fileno())
    reader = monitor._follower._channel
%s
    print(guard.is_cut, monitor._follower._channel is reader)
"""
COMPUTE = """
    for pause in (0.05, 0.001, 0.001, 0.5):
        ctypes.PyDLL(None).sleep(2)  # It keeps the GIL.
        time.sleep(pause)
"""
COMMIT = """
    for check in (guard._confirm_permission, guard._before_statement):
        ctypes.PyDLL(None).sleep(2)
        check()
"""
BLOCK_READER = """
    channel.SILENCE_LIMIT = 60
    monitor._follower._handle = lambda line: monitor._follower._closing.wait()
    while not guard.is_cut:
        time.sleep(0.05)
"""


def run(tmp_path, patch, steps):
    program = tmp_path / "patctl"
    program.write_text(f"#!{sys.executable}\n{PATCTL}")
    program.chmod(0o755)
    done = subprocess.run([sys.executable, "-c", patch + PROGRAM % steps, program], capture_output=True, text=True, timeout=60, check=False,
                          env={**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)})
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.mark.parametrize("uses_gevent", [False, True])
@pytest.mark.parametrize("steps", [COMPUTE, COMMIT], ids=["compute", "commit"])
def test_waiting_lines_count_before_a_connection_is_closed(tmp_path, uses_gevent, steps):
    if uses_gevent:
        pytest.importorskip("gevent")
    assert run(tmp_path, "from gevent import monkey; monkey.patch_all()" if uses_gevent else "", steps) == "False True\n"


def test_a_reader_that_is_stuck_keeps_no_connection_open(tmp_path):
    assert run(tmp_path, "", BLOCK_READER) == "True True\n"
