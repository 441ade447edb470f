# What all TelePlay nodes in Docker Compose have in common. The other compose files extend this service.
services:
  node:
    build: ..
    restart: unless-stopped
    stop_grace_period: 1m # a node of a cluster lets films play on for up to 30 seconds
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # A name without a value is passed on from the shell or the file .env, if it is set there. .env.example describes the
    # settings. They have no defaults here, because those would hide the values that the guided set-up saves.
    environment:
      TELEGRAM_API_ID:
      TELEGRAM_API_HASH:
      TELEGRAM_API_HASH_FILE:
      TELEGRAM_STORAGE_CHANNEL_ID:
      TELEGRAM_BOT_TOKEN:
      TELEGRAM_BOT_TOKEN_FILE:
      JWT_SECRET:
      JWT_SECRET_FILE:
      AUTH_USERS:
      WEB_BASE_URL:
      TELEGRAM_HELPER_BOT_TOKENS:
      TELEGRAM_HELPER_BOT_TOKENS_FILE:
      TELEGRAM_PROXY:
      TELEGRAM_PROXY_FILE:
      SERVER_PORT:
      TLS_CERT_FILE:
      TLS_KEY_FILE:
      TRUSTED_PROXIES:
      DATA_DIR: ${DATA_DIR:-/data}
      DATABASE_URL:
      DATABASE_URL_FILE:
      HTTPS_NAME:
      DUCKDNS_TOKEN:
      DUCKDNS_TOKEN_FILE:
      HTTPS_PORT:
      HTTPS_ADDRESS:
      CLUSTER_SECRET:
      CLUSTER_SECRET_FILE:
      CLUSTER_SEEDS:
      CACHE_MEMORY:
      CACHE_DISK_DIR:
      CACHE_DISK_SIZE:
      ADMIN_USERS:
      TRASH_DAYS:
      LINK_DAYS:
      UPLOAD_SEGMENT_SIZE:
      TELEGRAM_NEW_CHANNEL_ID:
      SERVER_HOST:
      PORT:
      PRIVATE_BIND:
      CORS_ORIGINS:
      CLIENT_IP_HEADER:
      JWT_SECRET_PREVIOUS:
      JWT_SECRET_PREVIOUS_FILE:
      JWT_EXPIRY_MINUTES:
      LEGACY_APPS:
      PUBLIC_HTTP_LOGINS:
      JELLYFIN_APPS:
      TELEGRAM_CLIENT_CONCURRENCY:
      TELEGRAM_DC_ADDR:
      TELEGRAM_PUBLIC_KEY_FILE:
      FILL:
      FILL_RATE:
      FILL_PER_DAY:
      UPLOAD_RATE:
      NIGHT_HOURS:
      KEEP_SIZE:
      KEEP_WAIT:
      FFMPEG_PATH:
      CONVERT_PICTURES:
      CONVERT_DISK_SIZE:
      TMDB_URL:
      TMDB_IMAGE_URL:
      TVMAZE_URL:
      ACME_URL:
      DUCKDNS_URL:
      CLUSTER_SECRET_NEXT:
      CLUSTER_SECRET_NEXT_FILE:
      CLUSTER_BIND:
      CLUSTER_ADVERTISE:
      CLUSTER_CIDRS:
      SITE:
      NODE_NAME:
      NODE_URL:
      RING_WEIGHT:
      RING_PLACEMENT:
      LOG_LEVEL:
      LOG_FORMAT:
      GOMEMLIMIT:
      GOGC:
      TZ:
      RECOVERY_KEY: # only teleplay restore reads it
      RECOVERY_KEY_FILE:
