# One node with SQLite behind Caddy, which gets a certificate for the name in DOMAIN. The name must lead to this machine.
name: teleplay

services:
  backend:
    extends: { file: node.yml, service: node }
    environment:
      TRUSTED_PROXIES: ${DOCKER_NETWORK:-172.16.80}.2/32${TRUSTED_PROXIES:+,${TRUSTED_PROXIES}}
    volumes:
      - data:/data
    networks:
      outer:
        ipv4_address: ${DOCKER_NETWORK:-172.16.80}.3

  caddy:
    image: caddy:2
    restart: unless-stopped
    security_opt: ["no-new-privileges:true"]
    environment:
      DOMAIN: ${DOMAIN:?write DOMAIN= and the name of this machine, like films.example.org, into the file .env}
      NODE_ADDRESS: backend:${SERVER_PORT:-${PORT:-8000}}
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    networks:
      outer:
        ipv4_address: ${DOCKER_NETWORK:-172.16.80}.2

networks:
  outer:
    ipam:
      config:
        - subnet: ${DOCKER_NETWORK:-172.16.80}.0/24

volumes:
  data:
  certificates:
