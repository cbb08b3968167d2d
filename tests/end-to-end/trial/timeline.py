"""Draws a run as one HTML page. Each mark has a tooltip with its text."""

import itertools
from html import escape

from events import group
from plan import APPLICATIONS, may_disturb
from rules import split_steps

LEFT, WIDTH, TOP, ROW, MEMORY_ROW = 150, 1150, 150, 15, 34
GREEN, AMBER, RED, GREY = "#b7e1c1", "#e9a93b", "#c62828", "#8a8f98"
VERDICTS = {"green": GREEN, "warning": AMBER, "critical": RED, "unavailable": GREY}
LEGEND = """Shaded columns are steps. An application's row is green while it works, amber for errors that the step may
cause, and red for other errors. A status row is amber for a warning, red for an outage, and grey without a response.
A memory row shows the agent's anonymous memory, from zero to its limit."""


class Chart:
    """Collects SVG elements, row by row."""

    def __init__(self, begin, end):
        self.begin = begin
        self.end = end
        self.y = TOP
        self.parts = []

    def x(self, time):
        return round(LEFT + WIDTH * (min(time, self.end) - self.begin) / (self.end - self.begin), 1)

    def add_label(self, text, height):
        self.parts.append(f'<text x="{LEFT - 8}" y="{self.y + height - 4}" text-anchor="end">{escape(text)}</text>')
        self.y += height

    def add_row(self, label, marks):
        """`marks` are pairs of a colour and an event. Green is drawn first, so that it hides no short failure."""
        runs = [(colour, [it for _, it in run]) for colour, run in itertools.groupby(marks, lambda it: it[0])]
        ends = [run[0].time for _, run in runs[1:]] + [self.end]
        for (colour, run), end in sorted(zip(runs, ends), key=lambda it: it[0][0] != GREEN):
            x = self.x(run[0].time)
            title = escape(f"{run[0].time:.0f} {run[0].text}")
            size = f'width="{max(2, self.x(end) - x):.1f}" height="{ROW - 3}"'
            self.parts.append(f'<rect x="{x}" y="{self.y}" {size} fill="{colour}"><title>{title}</title></rect>')
        self.add_label(label, ROW)

    def add_memory(self, host, samples):
        limit = 512 if host.startswith("s") else 200
        bottom = self.y + MEMORY_ROW
        points = " ".join(f"{self.x(it.time)},{bottom - MEMORY_ROW * int(it.text) / limit:.1f}" for it in samples)
        self.parts.append(f'<path d="M{LEFT} {bottom}h{WIDTH}" stroke="#ccc"/>')
        self.parts.append(f'<polyline points="{points}" fill="none" stroke="#2563eb"/>')
        self.add_label(f"{host}: peak {max(int(it.text) for it in samples)} MiB", MEMORY_ROW)

    def add_step(self, step):
        x = self.x(step.begin)
        size = f'width="{max(1, self.x(step.end) - x):.1f}" height="{self.y - TOP + 6}"'
        self.parts.insert(0, f'<rect x="{x}" y="{TOP - 6}" {size} fill="#e6e9ef"/>')
        self.parts.append(f'<text transform="translate({x + 5} {TOP - 9}) rotate(-55)">{step.name} {step.host}</text>')

    def add_axis(self):
        minutes = int(self.end - self.begin) // 60
        for minute in range(0, minutes + 1, 1 + minutes // 12):
            self.parts.append(f'<text x="{self.x(self.begin + 60 * minute)}" y="{self.y + 16}">{minute} min</text>')
        self.y += 24


def choose_colour(step, event):
    if event.kind == "ok":
        return GREEN
    return AMBER if may_disturb(step.name, step.host, event.name) else RED


def render(title, events, summary):
    chart = Chart(events[0].time, events[-1].time)
    steps = list(split_steps(events))
    for name in APPLICATIONS:
        chart.add_row(name, [(choose_colour(step, it), it) for step in steps for it in step.events if it.name == name])
    chart.y += ROW
    for host, verdicts in sorted(group(events, "status").items()):
        chart.add_row(f"status on {host}", [(VERDICTS[it.text.split(":")[0]], it) for it in verdicts])
    for host, samples in group(events, "memory").items():
        chart.add_memory(host, samples)
    for step in steps:
        chart.add_step(step)
    chart.add_axis()
    return f"""<!doctype html>
<meta charset="utf-8"><title>{title}</title>
<style>body {{ font: 14px sans-serif; margin: 2em }} svg {{ font-size: 11px }} pre {{ white-space: pre-wrap }}</style>
<h1>{title}</h1><p>{LEGEND}</p>
<svg viewBox="0 0 {LEFT + WIDTH + 90} {chart.y}">{"".join(chart.parts)}</svg>
<pre>{escape(summary)}</pre>
"""
