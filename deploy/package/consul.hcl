# The agent's configuration. Without more than this it is a client agent that waits to be joined.
# All settings are described in /usr/share/doc/praetor/docs/reference/config.md.
data_dir = "/opt/consul"

# client_addr = "0.0.0.0"
# retry_join  = ["10.0.0.11", "10.0.0.12", "10.0.0.13"]

# A server:
# server           = true
# bootstrap_expect = 3
