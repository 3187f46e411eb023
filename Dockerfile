# docker build -t jotchain --build-arg JOT_COMMIT=$(git rev-parse HEAD) .
# Without Docker, scripts/image builds the same image.  It reads its settings from the last lines of this file.
FROM mambaorg/micromamba:2 AS tools
USER root
RUN micromamba create --yes --prefix /opt/tools --channel conda-forge gxx=16 cmake=4.4 nodejs=26

FROM debian:13-slim AS build
COPY --from=tools /opt/tools /opt/tools
RUN cd /opt/tools/bin && for tool in g++ cmake cpack node npm; do ln -s "$PWD/$tool" /usr/local/bin; done
WORKDIR /sources
COPY scripts/setup scripts/
RUN scripts/setup --image
COPY . .
ARG JOT_COMMIT
RUN scripts/package --deb && packaging/container/make_root build/jotchain_*.deb /image && chown 65532:65532 /image/data

FROM scratch
COPY --from=build /image /
ENV PATH=/usr/bin
ENV HOME=/data
ENV JOTCHAIN_HOME=/data/node
ENV JOTCHAIN_LISTEN=0.0.0.0
ENV JOTCHAIN_API=0.0.0.0
ENV JOTCHAIN_API_PORT=8001
USER 65532:65532
WORKDIR /data
VOLUME /data
EXPOSE 6881/tcp
EXPOSE 8001/tcp
ENTRYPOINT ["/usr/bin/jotchain-start"]
