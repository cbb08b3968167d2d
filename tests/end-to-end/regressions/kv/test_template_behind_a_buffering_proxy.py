"""A proxy that buffers the change stream delayed the templates with `ls` by half a minute."""

import threading
from pathlib import Path

from harness.files import get_binary, write_file
from harness.processes import Process
from harness.waiting import wait_for_value, wait_until
from harness.web import serve_http


def test_template_behind_a_buffering_proxy(agent):
    streams = []

    def forward(request):
        if not request.path.startswith("/v1/kv/"):
            streams.append(request.path)
            threading.Event().wait()
        response = agent.get(request.path)
        return response.status, response.body, ("X-Consul-Index", str(response.index))

    serve_http(forward, ("127.0.0.1", 8001))
    agent.manage("PUT", "/v1/kv/app/mode", "first")
    write_file("in", '{{ range ls "app" }}{{ .Value }}{{ end }}')
    command = [get_binary(), "template", "-consul-addr=127.0.0.1:8001", "-template=in:out"]
    Process("template", command).start()
    wait_until(lambda: streams and Path("out").exists(), "the renderer opens the stream")
    agent.manage("PUT", "/v1/kv/app/mode", "second")
    wait_for_value(Path("out").read_text, "second", "the change arrives before the stream times out", seconds=25)
