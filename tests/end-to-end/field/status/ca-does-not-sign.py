"""A root rotation makes a client agent renew its certificate, but the CA's rate limit rejects every request.
Expected: `status` on the server names the CA, its error and the time that is left, until the CA signs again."""

# full: a rate limit is reported after 45 seconds, and the agent retries after a random pause
from verdicts import *

agent = single_server()
worker = Machine(1, "c1", OWN)
worker.set_up("join", agent.for_clients)
worker.start()


def configure_ca(**settings):
    stored = agent.manage("GET", "/v1/connect/ca/configuration")["Config"]
    agent.manage("PUT", "/v1/connect/ca/configuration", {"Provider": "consul", "Config": {**stored, **settings}})


configure_ca(CSRMaxPerSecond=0.000001)
agent.manage("GET", "/v1/agent/connect/ca/leaf/last-allowed-request")
configure_ca(PrivateKeyType="ec", PrivateKeyBits=384)
check(until(lambda: "could not renew" in worker.output()), "a renewal fails", worker.output()[-600:])
reports(
    agent,
    2,
    r"The CA \(provider consul\) does not sign .* expires in 71 h.*on c1 .*Rate limit",
    "status reports the CA within a minute",
)
check((got := findings(agent, header(agent.token(READ_ALL)))) == [], "the finding needs operator:read", got)

configure_ca(CSRMaxPerSecond=50)
# Any signature ends the agent's report, and this request does not wait for the next retry.
worker.manage("GET", "/v1/agent/connect/ca/leaf/web")
agent.manage("GET", "/v1/agent/connect/ca/leaf/web")
clears(agent, "ca-signing", "the finding disappears when the CA signs")
done()
