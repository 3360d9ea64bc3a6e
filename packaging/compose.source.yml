# What ../compose.yaml adds to compose.yml in order to build from source. The offline bundle does not contain this file.
services:
  recto:
    build: {context: .., target: recto}
    pull_policy: build

  llm-model:
    pull_policy: never # the service recto builds the image

  test:
    profiles: [test]
    build: {context: .., target: test}
    pull_policy: build
    init: true # reaps the processes that tests kill, and passes on Ctrl-C
    volumes: ["go-build:/root/.cache/go-build", "go-modules:/go/pkg/mod"]

volumes: {go-build: {}, go-modules: {}}
