#!/usr/bin/env python3
"""Measures fleets and watches with a real DCS:  bench/stores.py [--clusters 10000] [--rounds 5] [--patctl FILE] [--watch FILE]
                                                          [--monitor FILE] [--only PART]

Starts an etcd on loopback, with its data in memory if possible, and prints rows for docs/reference/performance.md.

fleet       `patctl status --all` for clusters with 12 keys each, compared with a curl process that requests the same pages
kubernetes  the same with 1,000 clusters in the objects of a Kubernetes API server
watch       latency of Store::start_watch, compared with a program that only reads the stream
start       requests to members and CPU time of a Monitor until every primary is known, with 5,000 clusters and with 1,000
monitor     CPU time and memory of a Monitor with 5,000 clusters after that
"""

import argparse
import http.client
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import time

from clusters import REQUESTS, FleetEtcd, keys_of, responding_members, write_changes
from lab.etcd import code
from lab.kubernetes import LABELS, Kubernetes
from lab.workspace import Workspace

ROOT = pathlib.Path(__file__).resolve().parent.parent
PAGE = 1000


def measured(command):
    """Returns (wall seconds, CPU seconds, peak MB) of a process and discards its output."""
    begin = time.perf_counter()
    child = subprocess.Popen(command, stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(child.pid, 0)
    child.returncode = os.waitstatus_to_exitcode(status)
    if child.returncode:
        sys.exit(f"{command[0]}: exit {child.returncode}")
    return time.perf_counter() - begin, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def curl_pages(folder, etcd, names):
    """Writes the requests of patctl for a single curl process."""
    revision = etcd.call("/kv/range", {"key": code("/"), "count_only": True})["header"]["revision"]
    requests = []
    for first in range(0, len(names), PAGE):
        body = {"key": code(names[first] if first else "/service/"), "range_end": code("/service0"), "limit": str(PAGE), "revision": revision}
        file = folder / f"page{first}.json"
        file.write_text(json.dumps(body))
        requests.append(f'url = "http://127.0.0.1:{etcd.port}/v3/kv/range"\ndata-binary = "@{file}"\noutput = "/dev/null"\nsilent\n')
    config = folder / "pages.curl"
    config.write_text("next\n".join(requests))
    return ["curl", "-K", str(config)]


def compare(options, commands, clusters, title, target=None):
    """Runs both alternately and prints the row. There is a target only if both send the same requests."""
    lines = subprocess.run(commands["patctl"], capture_output=True, text=True, check=True).stdout.count("\n")
    if lines != clusters + 1:
        sys.exit(f"patctl prints {lines} lines for {clusters} clusters")
    figures = {name: [] for name in commands}
    for _ in range(options.rounds):
        for name, command in commands.items():
            figures[name].append(measured(command))
    middle = {name: [statistics.median(column) for column in zip(*rounds)] for name, rounds in figures.items()}
    ratio = statistics.median(mine[0] / curls[0] for mine, curls in zip(figures["patctl"], figures["curl"]))
    memory = max(one[2] for one in figures["patctl"])
    verdict = "" if target is None else f"<= {target}: {'met' if ratio <= target else 'MISSED'}"
    print(f"| {title}: `patctl status --all` | {middle['patctl'][0]:.2f} s wall, {middle['patctl'][1]:.2f} s CPU"
          f" | curl, the same pages: {middle['curl'][0]:.2f} s wall, {middle['curl'][1]:.2f} s CPU | {ratio:.2f} | {verdict} |")
    print(f"| the same: peak memory | {memory:.0f} MB | | | < 300 MB: {'met' if memory < 300 else 'MISSED'} |")


def fleet(options, etcd):
    names = etcd.fill(options.clusters)
    commands = {"curl": curl_pages(etcd.workspace.path, etcd, names),
                "patctl": [str(options.patctl), "status", "--etcd3", f"127.0.0.1:{etcd.port}", "--all", "-f", "tsv", "--timeout", "120"]}
    compare(options, commands, options.clusters, f"{options.clusters} clusters, {len(names)} keys", 1.2)


def kubernetes(options):
    """The same with 1,000 clusters in the ConfigMaps and pods of a real API server. curl requests the same pages in the same format."""
    clusters, workspace = 1000, Workspace("bench")
    server = Kubernetes(workspace)
    try:
        server.start()
        reached = http.client.HTTPSConnection(server.address, context=server.relay_tls()[1])
        login = {"Authorization": f"Bearer {server.tokens['admin']}"}

        def call(method, path, body=None, form="application/json"):
            reached.request(method, path, body and json.dumps(body), {**login, "Accept": form, "Content-Type": "application/json"})
            return json.loads(reached.getresponse().read())

        for number in range(clusters):
            scope, keys = f"cluster{number:05d}", {name.rpartition("/")[2]: value for name, value in keys_of(number, 8008).items()}
            labels = {**LABELS, "cluster-name": scope}
            now = time.strftime("%Y-%m-%dT%H:%M:%S+00:00", time.gmtime())
            leader = {"leader": f"{scope}-1", "ttl": "3600", "acquireTime": now, "renewTime": now, "transitions": "0", "optime": "67393700"}
            for end, annotations in {"leader": leader, "config": {name: keys[name] for name in ("config", "initialize", "history")}}.items():
                call("POST", server.path("configmaps"), {"metadata": {"name": f"{scope}-{end}", "labels": labels, "annotations": annotations}})
            for member in (1, 2, 3):
                call("POST", server.path("pods"), {
                    "metadata": {"name": f"{scope}-{member}", "labels": labels, "annotations": {"status": keys[f"pg{member}"]}},
                    "spec": {"containers": [{"name": "postgres", "image": "none"}]}})
        form = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json"
        config = []
        for resource in ("configmaps", "pods"):
            more = ""
            while more is not None:
                path = server.path(resource) + "?labelSelector=application%3Dpatroni%2Ccluster-name&limit=500" + more
                token = call("GET", path, form=form)["metadata"].get("continue")
                more = f"&continue={token}" if token else None
                config.append(f'url = "https://{server.address}{path}"\noutput = "/dev/null"\nsilent\ncacert = "{server.authority}"\n'
                              f'header = "Authorization: {login["Authorization"]}"\nheader = "Accept: {form}"\n')
        file = workspace.write("pages.curl", "next\n".join(config))
        os.environ["KUBECONFIG"] = str(server.kubeconfig)
        commands = {"curl": ["curl", "-K", str(file)], "patctl": [str(options.patctl), "status", *server.source("reader"), "--all", "-f", "tsv", "--timeout", "120"]}
        compare(options, commands, clusters, f"{clusters} clusters in Kubernetes")
    finally:
        server.stop()
        workspace.remove()


def watch(options, etcd):
    done = subprocess.run([str(options.watch), "127.0.0.1", str(etcd.port), "500"], capture_output=True, text=True, check=True, timeout=300)
    figures = json.loads(done.stdout)
    for title, name, target in (("callback of a watch, after a raw reader of the same stream", "callback_after_raw_us", (300, 2000)),
                                ("raw reader, after the acknowledgement of the put", "raw_after_acknowledgement_us", None)):
        one = figures[name]
        met = f"p50 <= 0.3 ms, p99 <= 2 ms: {'met' if one['p50'] <= target[0] and one['p99'] <= target[1] else 'MISSED'}" if target else ""
        print(f"| {title}, {one['events']} events | p10 {one['p10'] / 1000:.2f}, p50 {one['p50'] / 1000:.2f}, p90 {one['p90'] / 1000:.2f},"
              f" p99 {one['p99'] / 1000:.2f}, max {one['max'] / 1000:.2f} ms | | | {met} |")


def started_monitor(options, etcd, clusters, seconds):
    """Returns the process, and the figures of its start."""
    requests = REQUESTS.value
    process = subprocess.Popen([str(options.monitor), "127.0.0.1", str(etcd.port), str(clusters), str(seconds)], stdout=subprocess.PIPE, text=True)
    if not (line := process.stdout.readline()):
        sys.exit("bench_monitor_load ended early")
    return process, json.loads(line) | {"requests": REQUESTS.value - requests}


def start(options, etcd, port):
    """Measures one Monitor for all clusters until it knows every primary."""
    few, many, target = 1000, 5000, 6
    rounds, is_complete = {few: [], many: []}, True
    for clusters, results in rounds.items():
        etcd.fill(clusters, port)
        for _ in range(options.rounds):
            process, figures = started_monitor(options, etcd, clusters, 0)
            process.communicate()
            results.append(figures)
            if figures["writable"] < clusters:
                print(f"| start of a `Monitor`, {clusters} clusters | only {figures['writable']} primaries are known at the time limit | | | MISSED |")
                is_complete = False
                break
    for name, form in (("requests", "{:.0f} requests to members"), ("cpu", "{:.2f} s CPU")):
        middle = {clusters: statistics.median(figures[name] for figures in results) for clusters, results in rounds.items()}
        ratio = f"{middle[many] / middle[few]:.2f}" if middle[few] else ""
        is_met = is_complete and middle[many] <= target * middle[few]
        print(f"| start of a `Monitor`, {many} clusters | {form.format(middle[many])} | {few} clusters: {form.format(middle[few])} | {ratio} |"
              f" <= {target}: {'met' if is_met else 'MISSED'} |")


def monitor(options, etcd, port):
    """Measures one Monitor for all clusters while members update their keys."""
    seconds, costs = 20, {}
    for clusters in (100, 5000):
        etcd.fill(clusters, port)
        process, _ = started_monitor(options, etcd, clusters, seconds)
        written, wall = write_changes(etcd, clusters, seconds, lambda running=process: running.poll() is None, port)
        figures = json.loads(process.stdout.read())
        process.wait()
        costs[clusters] = figures["cpu"] / written
        core, memory = figures["cpu"] / wall, figures["peak_kib"] / 1024
        print(f"| one `Monitor`, {clusters} clusters of 3 members, {written / wall:.0f} changes a second | {core * 100:.0f} % of a core, {memory:.0f} MB;"
              f" {figures['writable']} have a known primary | | |"
              f" < 40 %, < 300 MB: {'met' if core < 0.4 and memory < 300 else 'MISSED'} |")
    print(f"| CPU for one change, 5000 clusters | {costs[5000] * 1e6:.0f} us | 100 clusters: {costs[100] * 1e6:.0f} us | {costs[5000] / costs[100]:.2f} | flat |")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clusters", type=int, default=10000)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--patctl", type=pathlib.Path, default=ROOT / "build/bench/bin/patctl")
    parser.add_argument("--watch", type=pathlib.Path, default=ROOT / "build/bench/bin/bench_watch")
    parser.add_argument("--only", choices=["fleet", "kubernetes", "watch", "start", "monitor"], help="one part alone")
    parser.add_argument("--monitor", type=pathlib.Path, default=ROOT / "build/bench/bin/bench_monitor_load")
    options = parser.parse_args()
    for tool in ("etcd", "curl"):
        if not shutil.which(tool):
            sys.exit(f"no {tool} on PATH")
    with responding_members() as port:
        etcd = FleetEtcd()
        print(f"load before: {os.getloadavg()[0]:.1f}")
        print("| measured | figure | compared with | ratio | target |\n|---|---|---|---|---|")
        parts = {"fleet": lambda: options.clusters and fleet(options, etcd),
                 "kubernetes": lambda: kubernetes(options),
                 "watch": lambda: options.watch.exists() and watch(options, etcd),
                 "start": lambda: options.monitor.exists() and start(options, etcd, port),
                 "monitor": lambda: options.monitor.exists() and monitor(options, etcd, port)}
        for part, measure in parts.items():
            if options.only in (None, part):
                measure()
        print(f"load after: {os.getloadavg()[0]:.1f}")


if __name__ == "__main__":
    main()
