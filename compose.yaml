# A local three-broker cluster: docker compose up --wait
#
#   Clients on the host          localhost:9092, localhost:9093, localhost:9094
#   Clients on this network      node1:9092, node2:9092, node3:9092
#   Console                      http://localhost:8080/
#   REST API                     http://localhost:28080, :28081 and :28082, or http://node1:8082 on this network
#   Schema registry              http://localhost:18081, or http://node1:8081 on this network
#
# There is no TLS or authentication, so the ports are published on loopback only. See docs/operations/containers.md.
name: gokafka

x-broker: &broker
  image: gokafka:${GOKAFKA_VERSION:-latest}
  pull_policy: never
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g
  stop_grace_period: 30s
  healthcheck:
    # BusyBox wget honors http_proxy but ignores no_proxy.
    test: [CMD, wget, -q, -Y, "off", -O, /dev/null, "http://127.0.0.1:8080/health/in-sync"]
    interval: 2s
    timeout: 3s
    retries: 5
    start_period: 2m

x-environment: &environment
  GOKAFKA_CONFIG: /etc/gokafka/cluster.properties
  GOKAFKA_JOIN_ADDR: node1:9092,node2:9092,node3:9092
  GOKAFKA_GRPC_LISTENERS: host://0.0.0.0:9094
  GOKAFKA_REST_ADDR: 0.0.0.0:8082
  GOKAFKA_CONSOLE_RECORDS: everywhere
  IDLE_AFTER_REMOVAL: "true" # Docker would restart a removed broker that exits

services:
  node1:
    <<: *broker
    build: . # built once for all three brokers, if the image is missing
    hostname: node1
    environment:
      <<: *environment
      GOKAFKA_GRPC_ADVERTISED_LISTENERS: host://127.0.0.1:9092
    ports: ["127.0.0.1:9092:9094", "127.0.0.1:8080:8080", "127.0.0.1:18081:8081", "127.0.0.1:28080:8082"]
    volumes: ["node1:/var/lib/gokafka"]

  node2:
    <<: *broker
    hostname: node2
    environment:
      <<: *environment
      GOKAFKA_GRPC_ADVERTISED_LISTENERS: host://127.0.0.1:9093
    ports: ["127.0.0.1:9093:9094", "127.0.0.1:8081:8080", "127.0.0.1:18082:8081", "127.0.0.1:28081:8082"]
    volumes: ["node2:/var/lib/gokafka"]

  node3:
    <<: *broker
    hostname: node3
    environment:
      <<: *environment
      GOKAFKA_GRPC_ADVERTISED_LISTENERS: host://127.0.0.1:9094
    ports: ["127.0.0.1:9094:9094", "127.0.0.1:8082:8080", "127.0.0.1:18083:8081", "127.0.0.1:28082:8082"]
    volumes: ["node3:/var/lib/gokafka"]

  # Creates the topics in a file, then exits: TOPICS_FILE=./shop.yaml docker compose run --rm apply
  # The profile excludes this service from "up --wait", which treats an exited service as a failure.
  apply:
    image: gokafka:${GOKAFKA_VERSION:-latest}
    pull_policy: never
    profiles: [apply]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    depends_on:
      node1: {condition: service_healthy}
      node2: {condition: service_healthy}
      node3: {condition: service_healthy}
    command: [apply, /topics.yaml, "--bootstrap-server=node1:9092,node2:9092,node3:9092"]
    volumes: ["${TOPICS_FILE:-./examples/shop.yaml}:/topics.yaml:ro"]

volumes:
  node1:
  node2:
  node3:
