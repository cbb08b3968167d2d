#!/usr/bin/env bash
# A real Nomad places a job with a sidecar and two gateways, and makes their bootstraps with our command. envoy.py stands in for Envoy's container.
source "$(dirname "$0")/guides.bash"
source "$(dirname "$0")/nomad.bash"
machines laptop=10.0.0.11
start laptop -dev -hcl 'ports { grpc_tls = -1 }'
eventually "the agent runs" at laptop consul kv put ready 1

envoy="sidecar_task {
  driver = \"raw_exec\"
  config {
    command = \"/bin/sh\"
    args    = [\"-c\", \"cd .. && exec $root/tests/end-to-end/walkthroughs/envoy.py -c \${NOMAD_SECRETS_DIR}/envoy_bootstrap.json >$work/\${NOMAD_GROUP_NAME}.log 2>&1\"]
  }
}"
# group NAME CONNECT [TASK]
group() { printf 'group "%s" {\n network { mode = "bridge" }\n service {\n name = "%s"\n port = "8080"\n connect {\n%s\n%s\n}\n}\n%s\n}\n' "$1" "$1" "$2" "$envoy" "${3:-}"; }
cat >"$work/files/mesh.nomad.hcl" <<END
job "mesh" {
$(group web 'sidecar_service {
  proxy {
    upstreams {
      destination_name = "db"
      local_bind_port  = 9191
    }
  }
}' 'task "web" {
  driver = "raw_exec"
  config {
    command = "/bin/sleep"
    args    = ["600"]
  }
}')
$(group edge 'gateway {
  ingress {
    listener {
      port = 8080
      service { name = "web" }
    }
  }
}')
$(group exit 'gateway {
  terminating {
    service { name = "db" }
  }
}')
}
END

start_nomad laptop
at laptop nomad job run -detach mesh.nomad.hcl
eventually "Nomad wrote the ingress gateway's entry" output '"web"' at laptop consul config read -kind ingress-gateway -name edge
eventually "and the terminating gateway's" output '"db"' at laptop consul config read -kind terminating-gateway -name exit
eventually "the sidecar is in the catalog" output '"DestinationName": ?"db"' at laptop curl -s 127.0.0.1:8500/v1/catalog/connect/web
# As in Consul, the bootstrap of a gateway that Nomad starts has the name of the gateway's kind.
for proxy in web=web edge=ingress-gateway exit=terminating-gateway; do
  name=${proxy%=*}
  eventually "the proxy of $name has its bootstrap, and reaches the agent" grep -q "^${proxy#*=} reaches its agent" "$work/$name.log"
done
eventually "the sidecar's metrics have Nomad's tags" grep -q nomad.alloc_id "$work/web.log"
at laptop nomad job stop -purge -detach mesh
eventually "the job's services are gone" count 0 'web|edge|exit' at laptop consul catalog services
