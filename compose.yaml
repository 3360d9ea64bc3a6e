# Recto from this checkout, on Linux, macOS or Windows: docs/install.md#build-with-compose
#
#   docker compose up              builds and runs Recto
#   docker compose run --rm test   runs make test
name: recto

include:
  - path: [packaging/compose.yml, packaging/compose.source.yml]
