"""The registrator with a token, over TLS to agent and engine, by IPv6; the checks that it registers; and the agent's own Docker checks.

The reports are at https://github.com/gliderlabs/registrator/issues/NUMBER.
"""

import os

from containers.engine import read_services, run_shell, start_engine, start_host_agent, start_registrator
from harness.acl import ROOT, AclAgent, build_acl_config
from harness.files import get_binary
from harness.waiting import wait_until


def test_registrator_works_with_tokens_tls_and_checks():
    pki = os.getcwd()
    run_shell(
        f"""{get_binary()} tls ca create; {get_binary()} tls cert create -server -additional-ipaddress=::1; {get_binary()} tls cert create -cli
           cp consul-agent-ca.pem ca.pem; cp dc1-cli-consul-0.pem cert.pem; cp dc1-cli-consul-0-key.pem key.pem
           ip addr add fd00::5/64 dev eth0 nodad"""
    )
    ca, certificate, key = f"{pki}/ca.pem", f"{pki}/dc1-server-consul-0.pem", f"{pki}/dc1-server-consul-0-key.pem"
    start_engine("-H", "tcp://[::1]:2376", "--tlsverify", "--tlscacert", ca, "--tlscert", certificate, "--tlskey", key)
    agent = start_host_agent(
        "-enable-script-checks",
        kind=AclAgent,
        config={
            "ports": {"https": 8501},
            "addresses": {"https": "::1"},
            "tls": {"https": {"ca_file": ca, "cert_file": certificate, "key_file": key, "verify_incoming": True}},
            **build_acl_config(),
        },
    )
    token = agent.create_token('service_prefix "" { policy = "write" }')["SecretID"]
    registrator = start_registrator(
        "-ip",
        "fd00::5",
        "-deregister",
        "on-stop",
        "consul-tls://[::1]:8501",
        CONSUL_HTTP_TOKEN=token,
        CONSUL_CACERT=ca,
        CONSUL_CLIENT_CERT=f"{pki}/cert.pem",
        CONSUL_CLIENT_KEY=f"{pki}/key.pem",
        DOCKER_HOST="tcp://[::1]:2376",
        DOCKER_TLS_VERIFY="1",
        DOCKER_CERT_PATH=pki,
    )

    def wait_for_check(id, status, what, output=""):
        def read_check():
            return agent.get("/v1/agent/checks", headers=ROOT).json.get(id, {})

        wait_until(
            lambda: read_check().get("Status") == status and output in read_check()["Output"], what, show=read_check
        )

    often = "-e SERVICE_CHECK_INTERVAL=1s"
    run_shell(f"""docker run -d --name web -p 8081:80 -e SERVICE_CHECK_HTTP=/ {often} tiny:1
           docker run -d --name script -p 8082:80 -e 'SERVICE_CHECK_SCRIPT=test $SERVICE_PORT = 8082' {often} tiny:1
           docker run -d --name health -p 8083:80 -e SERVICE_CHECK_DOCKER=true --health-cmd 'test -e /well' --health-interval 1s --health-retries 1 tiny:1""")
    wait_for_check("service:dock-1:web:80", "passing", "an HTTP check of an IPv6 address passes (report 691)")
    wait_for_check("service:dock-1:script:80", "passing", "a script check with arguments passes (report 637)")
    wait_for_check(
        "service:dock-1:health:80", "critical", "an unhealthy container is critical (report 578)", "unhealthy"
    )
    run_shell("docker exec health touch /well")
    wait_for_check("service:dock-1:health:80", "passing", "a healthy container passes (report 578)")

    for code, status in enumerate(("passing", "warning", "critical")):
        agent.put(
            "/v1/agent/check/register",
            {
                "Name": status,
                "DockerContainerID": "web",
                "Args": ["sh", "-c", f"echo inside; exit {code}"],
                "Interval": "5s",
            },
            headers=ROOT,
        )
        wait_for_check(status, status, f"a Docker check whose command exits with {code} is {status}", "inside")

    assert registrator.read_log().count("added:") == 3, "the registrator sends each service once (report 153)"

    # As process 1, httpd ignores both signals.
    run_shell("docker kill -s HUP script; docker kill -s TERM web")
    wait_until(lambda: "dock-1:web:80" not in read_services(agent), "the stop signal removes the service (report 127)")
    assert "web" in run_shell("docker ps"), "the container still runs when its service is removed"
    assert "dock-1:script:80" in read_services(agent), "SIGHUP does not remove the service (report 248)"
