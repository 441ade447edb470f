# One node with SQLite, or with your own database in DATABASE_URL. It needs no settings: the guided set-up asks for them.
name: teleplay

services:
  backend:
    extends: { file: node.yml, service: node }
    ports:
      - ${BACKEND_PORT:-8000}:${SERVER_PORT:-${PORT:-8000}}
      # Only HTTPS_PORT in .env takes a fixed port of the host, because the container would not start if another program had 8443.
      - ${HTTPS_PORT:-}:${HTTPS_PORT:-8443}
    volumes:
      - data:/data

volumes:
  data:
