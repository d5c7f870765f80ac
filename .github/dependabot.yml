# Proposes newer libraries once a week. docs/development/dependencies.md gives the reason for each version that is held back.
version: 2
updates:
  - package-ecosystem: maven
    directories: ["/", "/benchmarks/kafka", "/examples/*"]
    schedule:
      interval: weekly
    groups:
      patch-releases:
        update-types: [patch]
    ignore:
      # Brokers with different minor versions of JGroups cannot form a cluster.
      - dependency-name: org.jgroups:jgroups
        update-types: [version-update:semver-major, version-update:semver-minor]
      # Version 3 needs another Jackson than Avro does.
      - dependency-name: com.networknt:json-schema-validator
        update-types: [version-update:semver-major]
  # After a change of preact's version, run modules/console/preact.sh.
  - package-ecosystem: npm
    directories: ["/modules/console", "/examples/node"]
    schedule:
      interval: weekly
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
