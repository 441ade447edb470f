# Three nodes on one machine, with PostgreSQL. Each of them can lead. There is no guided set-up: the file .env needs the five
# required settings, CLUSTER_SECRET, POSTGRES_PASSWORD, and in HOST_ADDRESS the address of this machine in browsers.
name: teleplay-cluster

x-node: &node
  extends: { file: node.yml, service: node }
  depends_on:
    db: { condition: service_healthy }

x-settings: &settings
  DATABASE_URL: ${DATABASE_URL:-postgres://${POSTGRES_USER:-postgres}@db/${POSTGRES_DB:-teleplay}?sslmode=disable}
  PGPASSWORD: ${POSTGRES_PASSWORD:-}
  CLUSTER_SEEDS: node1,node2,node3
  SERVER_PORT: "8000"
  WEB_BASE_URL: ${WEB_BASE_URL:-http://${HOST_ADDRESS:-}:8000}

services:
  node1:
    <<: *node
    environment:
      <<: *settings
      NODE_NAME: node1
      NODE_URL: http://${HOST_ADDRESS:?write HOST_ADDRESS= and the address of this machine, like 192.168.1.20, into the file .env}:8000
    ports: ["8000:8000"]
    volumes: ["data1:/data"]

  node2:
    <<: *node
    environment:
      <<: *settings
      NODE_NAME: node2
      NODE_URL: http://${HOST_ADDRESS:-}:8010
    ports: ["8010:8000"]
    volumes: ["data2:/data"]

  node3:
    <<: *node
    environment:
      <<: *settings
      NODE_NAME: node3
      NODE_URL: http://${HOST_ADDRESS:-}:8020
    ports: ["8020:8000"]
    volumes: ["data3:/data"]

  db:
    extends: { file: ../docker-compose.yml, service: db }
    # All containers share one network. With two, a node could announce an address in one and find its seeds in the other.
    networks: !override [default]

volumes:
  data1:
  data2:
  data3:
  database:
