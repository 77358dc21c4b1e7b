"""Compares two versions of a JSON schema."""


def lost(before, now, where):
    """Yields the broken promises of a JSON schema."""
    if isinstance(before, dict) and isinstance(now, dict):
        for name, inner in before.items():
            if name in ("title", "description", "$comment", "examples"):
                continue
            if name not in now:
                yield f"{where}.{name} was removed"
            else:
                yield from lost(inner, now[name], f"{where}.{name}")
    elif isinstance(before, list) and isinstance(now, list) and where.endswith((".enum", ".required")):
        yield from (f"{where} no longer has {value}" for value in before if value not in now)
    elif isinstance(before, list) and isinstance(now, list) and where.endswith(".anyOf"):
        for index, choice in enumerate(before):
            if all(any(lost(choice, other, where)) for other in now):
                yield f"{where} no longer has its choice {index}"
    elif before != now:
        yield f"{where} was {before}, but is {now} now"
