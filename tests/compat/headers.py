"""Reads the declarations in the public headers of a release with clang++-22, and derives the binary interface."""

import json
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

COMPILER = "clang++-22"
Node = dict[str, Any]


def promised(include: pathlib.Path) -> list[str]:
    """Returns the headers that a release promises. Examples test those for Asio, which need Boost."""
    return sorted(path.name for path in (include / "patroni").glob("*.hpp") if not path.name.startswith("asio"))


def dumped(include: pathlib.Path, *options: str) -> str:
    """Returns the output of clang for these headers."""
    source = "".join(f"#include <patroni/{name}>\n" for name in promised(include))
    libgcc = subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True)
    standard_library = f"--gcc-install-dir={pathlib.Path(libgcc).parent}"  # That of the distribution can be older.
    command = [COMPILER, standard_library, "-std=c++23", f"-I{include}", "-fsyntax-only", "-x", "c++", "-"]
    for option in options:
        command += ["-Xclang", option]
    return subprocess.run(command, input=source, capture_output=True, text=True, check=True).stdout


def namespaces(include: pathlib.Path) -> Iterator[Node]:
    """Yields each `namespace patroni` of the headers."""
    found = dumped(include, "-ast-dump=json", "-ast-dump-filter=patroni")
    decoder, at = json.JSONDecoder(), 0
    while (at := found.find("{", at)) >= 0:
        node, at = decoder.raw_decode(found, at)
        if node["kind"] == "NamespaceDecl" and node["name"] == "patroni":
            yield node


def public_members(record: Node) -> Iterator[Node]:
    access = "public" if record["tagUsed"] == "struct" else "private"
    for node in record.get("inner", []):
        if node["kind"] == "AccessSpecDecl":
            access = node["access"]
        elif access == "public" and not node.get("isImplicit") and not node.get("explicitlyDeleted"):
            yield node


def symbols(node: Node) -> Iterator[str]:
    """Yields the functions in the shared library, and the enumerators with their order."""
    inner = node.get("inner", [])
    if node["kind"] == "EnumDecl":
        yield " ".join(["enum", node["name"], *(value["name"] for value in inner if value["kind"] == "EnumConstantDecl")])
    elif node["kind"] == "CXXRecordDecl" and node.get("completeDefinition"):
        for member in public_members(node):
            yield from symbols(member)
    elif "mangledName" in node and not (node.get("inline") or node.get("explicitlyDefaulted") or any(part["kind"] == "CompoundStmt" for part in inner)):
        yield "function " + node["mangledName"]


def layouts(include: pathlib.Path) -> Iterator[str]:
    """Yields each type of the library with the offsets of its fields."""
    for record in dumped(include, "-fdump-record-layouts-complete").split("*** Dumping AST Record Layout\n"):
        name = re.match(r" *0 \| (?:struct|class) (patroni::[\w:]+)(?: \(empty\))?\n", record)
        if name:
            fields = re.findall(r"^ *(\d+) \|   (\S.*)$", record, re.MULTILINE)
            size = re.search(r"\[sizeof=(\d+)", record)
            offsets = [f"{field.split()[-1]}@{offset}" for offset, field in fields]
            yield " ".join(["type", name[1], size[1] if size else "", *offsets])


def binary_interface(include: pathlib.Path) -> list[str]:
    found = {line for namespace in namespaces(include) for node in namespace.get("inner", []) for line in symbols(node)}
    return sorted(found | set(layouts(include)))


if __name__ == "__main__":
    print(*binary_interface(pathlib.Path(sys.argv[1])), sep="\n")
