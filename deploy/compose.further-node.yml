# A node that joins a library on another machine. Its set-up page takes the invitation.
name: teleplay

services:
  backend:
    extends: { file: node.yml, service: node }
    network_mode: host # so the node finds the others by itself, and they reach it at the address of this machine
    volumes:
      - data:/data

volumes:
  data:
