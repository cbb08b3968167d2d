"""Hunts for bodies whose cost grows with the square of their length. Bug: a long key above a long list took 4 GB for 64 KB, without a token.

Each list and map in the bodies of the golden scenarios gets thousands of elements, while each text or key beside or above it is long.
The agent has no access control, so that validation and the state are reached too. The measure is its processor time.
"""

# full: 1,500 large requests.
import copy
import glob

from field import *

LONG, MANY, SECONDS_MAX = "k" * 100_000, 2000, 0.3


def places(value, path=()):
    yield path, value
    for key, inner in (
        value.items() if isinstance(value, dict) else enumerate(value[:1]) if isinstance(value, list) else ()
    ):
        yield from places(inner, (*path, key))


def at(value, path):
    return at(value[path[0]], path[1:]) if path else value


def numbered(value, n):
    """A small element that differs from the others by its names."""
    if isinstance(value, dict):
        return {
            key: numbered(it, n) if re.search("Name$|ID$|^Service$|Port$", key) else it
            for key, it in value.items()
            if len(str(it)) < 150
        }
    return f"{value[:30]}{n}" if isinstance(value, str) else n + 1 if type(value) is int else value


def grown(body, many, long, is_key, is_wrong):
    body = copy.deepcopy(body)
    items, parent = at(body, many), at(body, long[:-1])
    first = items[0] if isinstance(items, list) else next(iter(items.values()))
    more = {
        f"n{MANY - n:04}": ({} if isinstance(first, dict) else "!") if is_wrong else numbered(first, n)
        for n in range(MANY)
    }
    items.extend(more.values()) if isinstance(items, list) else items.update(more)
    parent[LONG if is_key else long[-1]] = parent.pop(long[-1]) if is_key else LONG
    return body


def trials(body):
    """The place that gets many elements, the one that gets long, and whether that is a key. Keys of records begin with a capital."""
    for many, items in places(body):
        if items and (
            isinstance(items, list) or isinstance(items, dict) and many and not next(iter(items))[:1].isupper()
        ):
            for long, text in places(body):
                if long and many[: len(long) - 1] == long[:-1]:
                    if isinstance(text, str):
                        yield many, long, False
                    if isinstance(long[-1], str) and not long[-1][:1].isupper():
                        yield many, long, True


def shape(path):
    return ".".join(it if str(it)[:1].isupper() else "*" for it in path)


def seconds():
    return sum(map(int, open(f"/proc/{agent.process.pid}/stat").read().split()[13:15])) / os.sysconf("SC_CLK_TCK")


def cost(step, body):
    before = seconds()
    try:
        agent.request(step["method"], step["path"], body, timeout=10)
    except TimeoutError:
        pass
    return seconds() - before


def restart():
    agent.stop(signal.SIGKILL)
    agent.start()


agent, tried = Agent(role=("-dev",), env={"DOTNET_GCHeapHardLimit": "80000000"}), set()
for file in sorted(glob.glob(f"{REPOSITORY}/tests/recordings/golden/scenarios/*.json")):
    for step in json.load(open(file))["steps"]:
        body = step.get("json")
        for many, long, is_key in (
            trials(body) if step["kind"] == "http" and re.fullmatch(r"/v1/(?!kv|operator)[\w/-]+", step["path"]) else ()
        ):
            kind = body.get("Kind") if isinstance(body, dict) else ""
            name = f"{step['path'][:24]} {kind} {shape(many)} {shape(long)} {is_key}"
            for is_wrong in (False, True) if name not in tried else ():
                large = grown(body, many, long, is_key, is_wrong)
                if cost(step, large) > SECONDS_MAX:
                    # Once more, without the work that earlier requests have left.
                    restart()
                    check((again := cost(step, large)) <= SECONDS_MAX, f"{name} {is_wrong} takes {again:.1f} s")
                    restart()
            tried.add(name)
check(len(tried) > 500, f"{len(tried)} shapes were tried")
done()
