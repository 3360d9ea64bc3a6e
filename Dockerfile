# Builds Recto from source, for the architecture of the machine. compose.yaml uses the stages test and recto.

FROM docker.io/library/golang:1.27-trixie AS source
WORKDIR /src
COPY . .
# A checkout on Windows has no executable bits.
RUN find . -name '*.sh' -exec chmod +x {} +

FROM source AS test
CMD ["make", "test"]

FROM source AS build
RUN --mount=type=cache,id=recto-go-build,target=/root/.cache/go-build \
    --mount=type=cache,id=recto-go-modules,target=/go/pkg/mod \
    make build

# The user, the volume and the command match the release image, which packaging/image.sh builds.
FROM docker.io/library/debian:trixie-slim AS recto
RUN echo 'recto:x:65532:65532:Recto:/data:/usr/sbin/nologin' >>/etc/passwd \
    && echo 'recto:x:65532:' >>/etc/group \
    && install -d -o 65532 -g 65532 -m 700 /data
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY --from=build /src/bin/recto /usr/bin/recto
USER 65532:65532
ENV HOME=/data RECTO_HOME=/data
WORKDIR /data
VOLUME /data
EXPOSE 8420 8421 8422
HEALTHCHECK --interval=30s --timeout=10s --start-period=30m CMD ["/usr/bin/recto", "nodes", "ready"]
ENTRYPOINT ["/usr/bin/recto"]
CMD ["up", "--default-listen", ":8420"]
