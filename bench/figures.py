"""The figures of one run of run.py, and how they are written into docs/contribute/measurements.md."""

import dataclasses
import html
import pathlib

PAGE = pathlib.Path(__file__).resolve().parent.parent / "docs/contribute/measurements.md"
PLOT = "../images/performance.svg"
BEGIN, END = "<!-- bench/run.py --write replaces what follows -->", "<!-- end of what bench/run.py writes -->"

# Sides of a comparison, as run.py names them; the agent's name is empty. The colours differ in brightness too.
SIDES = {
    "": ("Praetor", "#1f5fbf"),
    "floor": ("floor", "#b4bac2"),
    "nginx": ("nginx", "#e09a3e"),
    "knot": ("Knot", "#58a87a"),
}
TITLES = {
    "kv_get": "read a key",
    "kv_put": "write a key",
    "kv_get3": "read a key, stale, at a follower",
    "kv_put3": "write a key, three servers",
    "consistent3": "read a key, consistent, at a follower",
    "health (50)": "health of 50 instances",
    "dns3": "DNS, 3 instances",
    "dns50": "DNS, 50 instances",
    "client health": "at a client agent: health of 50 instances",
    "client cached": "at a client agent: the same with `?cached`",
    "client dns50": "at a client agent: DNS, 50 instances",
    "client register": "at a client agent: register a service",
    "journal kv": "with the journal: change a key",
    "journal check": "with the journal: change a check",
}


@dataclasses.dataclass
class Comparison:
    """Medians of requests a second by side. The first side is the agent, and the second what it is compared with."""

    name: str
    rates: dict
    latency: str  # of the agent, with its kind and unit
    steal: float  # percent

    @property
    def title(self):
        return TITLES.get(self.name, self.name)


@dataclasses.dataclass
class Single:
    name: str
    value: str  # with its unit
    meaning: str


def write(figures, conditions):
    """Replaces the figures of the page; `conditions` is the paragraph that says how they were measured."""
    before, rest = PAGE.read_text().split(BEGIN)
    comparisons = [figure for figure in figures if isinstance(figure, Comparison)]
    singles = [figure for figure in figures if isinstance(figure, Single)]
    plotted = [comparison for comparison in comparisons if "floor" in comparison.rates]
    parts = [conditions]
    if plotted:
        (PAGE.parent / PLOT).write_text(plot(plotted))
        parts.append(f"![Requests a second of Praetor beside its floors; the next table has the figures]({PLOT})")
    if comparisons:
        parts.append(
            table(
                ("what", "Praetor", "latency", "compared with", "share", "others", "steal"), map(build_row, comparisons)
            )
        )
    if singles:
        parts.append(table(("case", "figure", "what"), ((f"`{it.name}`", it.value, it.meaning) for it in singles)))
    PAGE.write_text("\n\n".join([before + BEGIN, *parts, END + rest.split(END)[1]]))


def build_row(comparison):
    ours, second = list(comparison.rates.values())[:2]
    beside = [f"{SIDES.get(side, (side,))[0]} {rate:,.0f}/s" for side, rate in comparison.rates.items() if side]
    return (
        comparison.title,
        f"{ours:,.0f}/s",
        comparison.latency,
        beside[0],
        f"{100 * ours / second:.0f} %",
        ", ".join(beside[1:]),
        f"{comparison.steal:.0f} %",
    )


def table(head, rows):
    return "\n".join("| " + " | ".join(cells) + " |" for cells in (head, ["---"] * len(head), *rows))


def plot(comparisons):
    """A group of bars for each comparison, all on one scale from zero. The background is white, so that it can be read on a dark page."""
    width, left, longest, step = 800, 240, 430, 18
    scale = longest / max(rate for comparison in comparisons for rate in comparison.rates.values())
    shapes, y = [f'<text x="{left}" y="24" font-weight="bold">Requests a second; longer is better</text>'], 40
    for comparison in comparisons:
        shapes.append(f'<text x="{left - 10}" y="{y + 12}" text-anchor="end">{html.escape(comparison.title)}</text>')
        for side, rate in comparison.rates.items():
            label, colour = SIDES[side]
            shapes.append(f'<rect x="{left}" y="{y}" width="{rate * scale:.0f}" height="{step - 3}" fill="{colour}"/>')
            shapes.append(f'<text x="{left + rate * scale + 6:.0f}" y="{y + 12}">{label} {rate:,.0f}</text>')
            y += step
        y += 12
    return "\n".join(
        [
            f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{y}" viewBox="0 0 {width} {y}" font-family="sans-serif" font-size="13" fill="#1f2328">',
            '<rect width="100%" height="100%" fill="#fff"/>',
            *shapes,
            "</svg>\n",
        ]
    )
