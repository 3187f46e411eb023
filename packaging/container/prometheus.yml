# The nodes make their certificates after Prometheus is configured, so it cannot verify them.  That is acceptable only
# within the network of Compose: docs/OPERATIONS.md has the settings for other machines.
global: {scrape_interval: 5s}
rule_files: [jotchain.rules.yml]
scrape_configs:
  - job_name: one
    scheme: https
    authorization: {credentials_file: tokens/one}
    tls_config: {insecure_skip_verify: true}
    static_configs: [{targets: ["one:8001"], labels: {job: jotchain}}]
  - job_name: two
    scheme: https
    authorization: {credentials_file: tokens/two}
    tls_config: {insecure_skip_verify: true}
    static_configs: [{targets: ["two:8001"], labels: {job: jotchain}}]
  - job_name: three
    scheme: https
    authorization: {credentials_file: tokens/three}
    tls_config: {insecure_skip_verify: true}
    static_configs: [{targets: ["three:8001"], labels: {job: jotchain}}]
