# Three voters with TLS on one machine. README.md has the steps before `docker compose up`.
name: confab

x-node: &node
  build:
    context: ../../core/cli/target
    dockerfile: ../../../examples/kubernetes/Dockerfile
  user: ${RUN_AS:?set it to the owner of tls and data, as README.md shows}
  restart: unless-stopped
  # Variables instead of flags, so that `docker compose exec confab-1 confab status` has them too.
  environment:
    CONFAB_CLUSTER: shop
    CONFAB_SEEDS: confab-1:7600,confab-2:7600,confab-3:7600
    CONFAB_TLS_CERTIFICATE: /etc/confab/confab.pem
    CONFAB_TLS_KEY: /etc/confab/confab.key
    CONFAB_TLS_AUTHORITY: /etc/confab/confab.pem
    CONFAB_HISTORY_AGE: 400d
    CONFAB_JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError

services:
  confab-1:
    <<: *node
    command: node --node confab-1 --listen confab-1:7600 --data-directory /var/lib/confab
    volumes: ["./tls:/etc/confab:ro", "./data/confab-1:/var/lib/confab"]
  confab-2:
    <<: *node
    command: node --node confab-2 --listen confab-2:7600 --data-directory /var/lib/confab
    volumes: ["./tls:/etc/confab:ro", "./data/confab-2:/var/lib/confab"]
  confab-3:
    <<: *node
    command: node --node confab-3 --listen confab-3:7600 --data-directory /var/lib/confab
    volumes: ["./tls:/etc/confab:ro", "./data/confab-3:/var/lib/confab"]
