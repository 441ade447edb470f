# One node with SQLite, or with your own database in DATABASE_URL. It needs no settings: the guided set-up asks for them.
name: teleplay

services:
  backend:
    extends: { file: node.yml, service: node }
    ports:
      - ${BACKEND_PORT:-8000}:${SERVER_PORT:-${PORT:-8000}}
    volumes:
      - data:/data

volumes:
  data:
