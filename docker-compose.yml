# TelePlay with nginx and PostgreSQL. Put POSTGRES_PASSWORD into the file .env, then run:
#
#   docker compose up -d --build
#   docker compose logs backend    # shows the code for the set-up page
#
# Every setting of .env.example is passed on to the backend. docs/INSTALL.md has the details and other variants.
# A file that a setting names must be in the backend's volumes. DATABASE_URL_FILE works only in the variants without PostgreSQL.
#
# These variables are only for Docker Compose:
#   WEB_PORT, BACKEND_PORT       the published ports; 127.0.0.1:8000 = only for this machine
#   POSTGRES_USER, POSTGRES_DB   like the password, they count only when the database is created
#   DOCKER_NETWORK               the first three numbers of the proxy's network; change them if that network is in use
name: teleplay

services:
  backend:
    extends: { file: deploy/node.yml, service: node }
    environment:
      DATABASE_URL: ${DATABASE_URL:-postgres://${POSTGRES_USER:-postgres}@db/${POSTGRES_DB:-teleplay}?sslmode=disable}
      PGPASSWORD: ${POSTGRES_PASSWORD:-} # not in the URL, where some characters would need escaping
      # Only nginx is trusted, not its network: Docker passes some clients of port 8000 on from the network's gateway.
      TRUSTED_PROXIES: ${DOCKER_NETWORK:-172.16.80}.2/32${TRUSTED_PROXIES:+,${TRUSTED_PROXIES}}
    ports:
      - ${BACKEND_PORT:-8000}:${SERVER_PORT:-${PORT:-8000}}
    volumes:
      - data:/data
    networks:
      outer:
        ipv4_address: ${DOCKER_NETWORK:-172.16.80}.3 # fixed, because nginx looks up the name only when it starts
      inner:
    depends_on:
      db: { condition: service_healthy }

  web:
    build:
      context: .
      dockerfile: deploy/web.Dockerfile
      args:
        NODE_ADDRESS: backend:${SERVER_PORT:-${PORT:-8000}}
    restart: unless-stopped
    security_opt: ["no-new-privileges:true"]
    ports:
      - ${WEB_PORT:-80}:80
    networks:
      outer:
        ipv4_address: ${DOCKER_NETWORK:-172.16.80}.2
    depends_on:
      backend: { condition: service_started } # the backend is not healthy before its set-up, which comes through nginx

  db:
    image: postgres:15
    restart: unless-stopped
    environment:
      POSTGRES_USER: ${POSTGRES_USER:-postgres}
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?write POSTGRES_PASSWORD= and a password of your choice into the file .env}
      POSTGRES_DB: ${POSTGRES_DB:-teleplay}
    expose: ["5432"]
    volumes:
      - database:/var/lib/postgresql/data
    networks: [inner]
    healthcheck:
      # With --host, the check fails while the image's temporary server creates the database.
      test: [CMD, pg_isready, --host=127.0.0.1, "--username=${POSTGRES_USER:-postgres}"]
      interval: 5s
      start_period: 1m

networks:
  outer:
    ipam:
      config:
        - subnet: ${DOCKER_NETWORK:-172.16.80}.0/24
  inner:
    internal: true

volumes:
  data:
  database:
