# Every exclusion carries its reason. Run with: make lint, which looks at what is new.
# govet is not enabled, because make vet runs it on all code.
version: "2"
linters:
  default: none
  enable:
    - errcheck
    - staticcheck
    - unused
    - ineffassign
    - errorlint
    - bodyclose
    - misspell
    - sloglint
    - godot
    - revive
    - funlen
    - depguard
    - forbidigo
  settings:
    funlen:
      lines: 80
      statements: -1
    misspell:
      mode: restricted # comments only: the code is full of German, French and others
    staticcheck:
      # The defaults without QF, which are other ways to write the same.
      checks: [all, -ST1000, -ST1003, -ST1016, -ST1020, -ST1021, -ST1022, "-QF*"]
    sloglint:
      no-global: all
      static-msg: true
      key-naming-case: snake
    revive:
      rules:
        - name: exported
        - name: package-comments
        - name: error-strings
        - name: receiver-naming
    depguard:
      rules:
        # The layers and the homes of libraries are in lab/internal/repocheck; this is the part an editor can show.
        no-copyleft:
          deny:
            - pkg: github.com/gen2brain/go-fitz
              desc: AGPL
    forbidigo:
      forbid:
        - pattern: ^log\.(Fatal|Panic)
          msg: only main ends the process
  exclusions:
    presets: [std-error-handling] # closing what was read, and printing to a terminal, may fail
    rules:
      - path: _test\.go
        linters: [funlen, errcheck, bodyclose] # a table test is one piece; a test's clean-up may fail, and closes what its helpers open
      - path: node/extract/core/locale/pattern\.go
        linters: [revive]
        text: exported method Pattern # they are those of regexp.Regexp, and say so once
      - linters: [staticcheck]
        text: SA1019.*age\.(ParseRecipients|GenerateX25519Identity) # backups must open with Debian's age, which lacks post-quantum keys
      - path: lab/internal/repocheck/
        linters: [forbidigo] # it names what is forbidden
issues:
  max-issues-per-linter: 0 # all of them
  max-same-issues: 0
formatters:
  enable: [gofmt, goimports]
  settings:
    goimports:
      local-prefixes: [github.com/recto-edge/recto]
