# Publishes the port for HTTPS at home. Add this file to docker-compose.yml or to deploy/compose.one-node.yml, in .env:
#
#   COMPOSE_FILE=docker-compose.yml:deploy/compose.https.yml
services:
  backend:
    environment:
      HTTPS_PORT: ${HTTPS_PORT:-8443} # the Server page takes this as a sign that the port is published
    ports:
      - ${HTTPS_PORT:-8443}:${HTTPS_PORT:-8443}
