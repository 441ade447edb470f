# A node that joins a library on another machine. It needs CLUSTER_SECRET, and outside the same home network CLUSTER_SEEDS.
name: teleplay

services:
  backend:
    extends: { file: node.yml, service: node }
    network_mode: host # so the node finds the others by itself, and they reach it at the address of this machine
    volumes:
      - data:/data

volumes:
  data:
