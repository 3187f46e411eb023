# Adds Caddy to compose.yaml, which gets a certificate for the node `one`: see docs/INSTALLING.md.
services:
  one:
    environment:
      JOTCHAIN_API_ORIGIN: https://${JOTCHAIN_DOMAIN:?Set the host name of this machine.}
      JOTCHAIN_API_PROXY: "true"
    ports: ["80:80", "443:443"]

  caddy:
    image: caddy:2
    restart: unless-stopped
    network_mode: service:one  # the node accepts a proxy only on loopback
    environment:
      JOTCHAIN_DOMAIN: ${JOTCHAIN_DOMAIN}
      JOTCHAIN_ISSUER: ${JOTCHAIN_ISSUER:-acme}
    volumes:
      - ../Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy:/data

volumes: {caddy: {}}
