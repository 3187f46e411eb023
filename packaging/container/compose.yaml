# Three nodes of one network on one machine, a copy in PostgreSQL, and Prometheus: see docs/INSTALLING.md.
x-jotchain: &jotchain
  image: jotchain:latest
  read_only: true
  security_opt: ["no-new-privileges:true"]

x-node: &node
  <<: *jotchain
  cap_drop: [ALL]
  restart: unless-stopped
  depends_on:
    setup: {condition: service_completed_successfully}
  healthcheck:
    test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:8001/healthz"]

x-settings: &settings
  JOTCHAIN_PASSPHRASE: &passphrase ${JOTCHAIN_PASSPHRASE:?Set a passphrase of at least 12 characters for the wallets.}
  JOTCHAIN_MINE: "true"

services:
  setup:
    <<: *jotchain
    user: "0:0"  # new volumes belong to root
    entrypoint: [sh, /create_network]
    environment: *settings
    volumes:
      - ./create_network:/create_network:ro
      - one:/volumes/one
      - two:/volumes/two
      - three:/volumes/three
      - copy:/volumes/copy
      - tokens:/volumes/tokens

  one:
    <<: *node
    environment:
      <<: *settings
      JOTCHAIN_PEER: two:6881,three:6881
      JOTCHAIN_API_NAME: one
      JOTCHAIN_API_ORIGIN: https://127.0.0.1:8001
    ports: ["127.0.0.1:8001:8001"]
    volumes: ["one:/data"]

  two:
    <<: *node
    environment:
      <<: *settings
      JOTCHAIN_PEER: one:6881,three:6881
      JOTCHAIN_API_NAME: two
      JOTCHAIN_API_ORIGIN: https://127.0.0.1:8002
    ports: ["127.0.0.1:8002:8001"]
    volumes: ["two:/data"]

  three:
    <<: *node
    environment:
      <<: *settings
      JOTCHAIN_PEER: one:6881,two:6881
      JOTCHAIN_API_NAME: three
      JOTCHAIN_API_ORIGIN: https://127.0.0.1:8003
    ports: ["127.0.0.1:8003:8001"]
    volumes: ["three:/data"]

  copy:
    <<: *node
    # The connection does not leave this machine.
    command: [replicate, --to, "postgresql://ledger@postgres/ledger?sslmode=disable"]
    environment:
      JOTCHAIN_PASSPHRASE: *passphrase
      JOTCHAIN_PEER: one:6881,two:6881,three:6881
      PGPASSWORD: &password ${POSTGRES_PASSWORD:?Set a password for the database.}
    depends_on:
      setup: {condition: service_completed_successfully}
      postgres: {condition: service_healthy}
    volumes: ["copy:/data"]

  postgres:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: ledger
      POSTGRES_PASSWORD: *password
    healthcheck:
      test: [CMD, pg_isready, -q, -h, 127.0.0.1]
      interval: 2s
      retries: 60
    volumes: ["postgres:/var/lib/postgresql/data"]

  prometheus:
    image: prom/prometheus:v2.53.3
    restart: unless-stopped
    depends_on:
      setup: {condition: service_completed_successfully}
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../jotchain.rules.yml:/etc/prometheus/jotchain.rules.yml:ro
      - tokens:/etc/prometheus/tokens:ro
      - prometheus:/prometheus

volumes: {one: {}, two: {}, three: {}, copy: {}, tokens: {}, postgres: {}, prometheus: {}}
