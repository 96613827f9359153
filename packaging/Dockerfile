# The build context is the distribution:
#   mvn package -DskipTests && docker build -f packaging/Dockerfile -t gossamer node/target/gossamer
FROM eclipse-temurin:25-jre

RUN useradd --uid 7401 --user-group --no-create-home --home-dir /var/lib/gossamer gossamer \
    && install -d -o gossamer -g gossamer -m 700 /var/lib/gossamer \
    && install -d -o 7402 -g gossamer -m 750 /var/lib/gossamer-docker
COPY . /opt/gossamer
ENV PATH=/opt/gossamer/bin:$PATH
# The class archives serve any user, also on a read-only root.
RUN GOSSAMER_CDS=package gossamer agent && GOSSAMER_CDS=package gossamer version
USER 7401:7401

VOLUME /var/lib/gossamer
EXPOSE 7401/udp 7401 7402/udp 7403 7404 7405
ENTRYPOINT ["gossamer"]
# Without GOSSAMER_NETWORK__SECRET or a configuration from `init`, it listens only on the container's loopback.
CMD ["agent"]
