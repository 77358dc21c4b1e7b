# patctl and patroni-router as an image:  docker build -t patctl .
FROM debian:trixie AS build
COPY --from=mambaorg/micromamba /bin/micromamba /usr/local/bin/
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates
COPY . /libpatroni
WORKDIR /libpatroni
RUN scripts/install-toolchain && scripts/install-dependencies && scripts/package /packages

FROM debian:trixie-slim
COPY --from=build /packages/patctl_*.deb /tmp/
# The slim image drops /usr/share/doc, which has the manual and the notices of the linked libraries.
RUN echo 'path-include /usr/share/doc/patctl/*' >/etc/dpkg/dpkg.cfg.d/patctl
# The programs load libpq for --sql, --test-write and PgBouncer. The package only recommends it.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates libpq5 /tmp/patctl_*.deb && rm -rf /tmp/* /var/lib/apt/lists/*
USER 65534
ENTRYPOINT ["patctl"]
