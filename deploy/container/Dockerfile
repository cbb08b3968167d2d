# docker build -f deploy/container/Dockerfile -t praetor .
# eng/image.sh builds the image of a release from this file too, and replaces the first stage with an existing executable.
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
RUN apt-get update \
 && apt-get install -y --no-install-recommends gcc zlib1g-dev \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /source
COPY . .
RUN eng/publish.sh /out \
 && install -D -m 644 LICENSE /out/doc/LICENSE

FROM docker.io/library/debian:13-slim
LABEL org.opencontainers.image.title=Praetor
# The probes and jobs of Consul's Helm chart call curl. That chart runs as 100:1000, which also owns existing volumes.
# A container with any other user ID gets the group 0 by default, and can write through that group.
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates curl libssl3t64 tini \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin \
 && groupadd --gid 1000 consul \
 && useradd --system --uid 100 --gid consul --home-dir /consul --shell /usr/sbin/nologin consul \
 && install -d -o consul -g 0 -m 775 /consul /consul/data /consul/config
COPY --from=build /out/praetor /usr/bin/praetor
COPY --from=build /out/doc /usr/share/doc/praetor
# Consul's Helm chart calls the entry point and /bin/consul by their paths. /bin is a link to /usr/bin.
COPY deploy/container/entrypoint.sh /usr/local/bin/docker-entrypoint.sh
RUN ln -s praetor /usr/bin/consul \
 && ln -s praetor /usr/bin/registrator
VOLUME /consul/data
EXPOSE 8300 8301 8301/udp 8302 8302/udp 8500 8600 8600/udp
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["agent", "-dev", "-client", "0.0.0.0"]
