# An addition to docker-compose.yml, compose.one-node.yml or compose.caddy.yml: nodes on other machines can join this node.
services:
  backend:
    ports: ["7946:7946/udp", "7946:7946", "7947:7947"]
