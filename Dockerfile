# Builds the container image from the source: docker build -t gokafka .
# docs/operations/containers.md describes the image. distribution/src/container/oci-archive.sh makes it without an engine.

FROM eclipse-temurin:25-jdk AS build
WORKDIR /source
COPY . .
RUN --mount=type=cache,target=/root/.m2 ./mvnw -B -q -Dimage.only -Dimage.javadoc=false package

FROM debian:trixie-slim AS root
COPY distribution/src/container /container
COPY --from=build /source/distribution/target/gokafka /gokafka
RUN /container/root.sh /gokafka "$(dpkg --print-architecture)" /out

# The same as in oci-archive.sh.
FROM scratch
COPY --from=root /out/ /
LABEL org.opencontainers.image.title=gokafka
ENV PATH=/usr/local/bin:/usr/bin:/opt/gokafka/bin
VOLUME /var/lib/gokafka
WORKDIR /var/lib/gokafka
USER 65534:65534
EXPOSE 9092 8080 8081
ENTRYPOINT ["gokafka"]
CMD ["server"]
