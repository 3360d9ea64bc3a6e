# What the packages hold. `make packages` sets the variables, and describe.sh appends the manual to contents.
name: recto
arch: ${PACKAGE_ARCH}
version: ${PACKAGE_VERSION}
section: utils
priority: optional
maintainer: Recto maintainers <maintainers@recto.example>
description: |
  Extracts and checks data from business documents.
  Scans, PDFs, photos and e-invoices go in; typed fields with a confidence and
  their place on the page come out. Runs offline, with its own web interface.
license: Apache-2.0
umask: 0o022
homepage: https://github.com/recto-edge/recto
changelog: dist/staged/changelog.yaml
rpm:
  summary: Extracts and checks data from business documents
  group: Applications/Productivity
  signature: {key_file: "${RPM_KEY}"}
deb:
  predepends: [passwd]
# symbols.sh checks that the binary and its bundled library need no newer versions than these.
overrides:
  deb:
    depends: ["libc6 (>= ${MIN_GLIBC})", libstdc++6 (>= 7), libgcc-s1 | libgcc1]
    recommends: [ca-certificates]
    suggests: [tesseract-ocr, fonts-noto-cjk]
  rpm:
    depends: # symbols and files, because Red Hat and SUSE name the packages differently
      - libc.so.6(GLIBC_${MIN_GLIBC})(64bit)
      - libstdc++.so.6(GLIBCXX_3.4.22)(64bit)
      - libstdc++.so.6(CXXABI_1.3.11)(64bit)
      - libgcc_s.so.1()(64bit)
      - /usr/sbin/groupadd
    recommends: [ca-certificates]
    suggests: [tesseract, google-noto-sans-cjk-fonts]
scripts:
  preinstall: packaging/package/installing.sh
  postinstall: packaging/package/installed.sh
  preremove: packaging/package/removing.sh
  postremove: packaging/package/removed.sh
contents:
  - {src: "${PACKAGE_PROGRAM}", dst: /usr/bin/recto, expand: true, file_info: {mode: 0755}}
  - {src: systemd/recto.service, dst: /usr/lib/systemd/system/recto.service, file_info: {mode: 0644}}
  - {src: packaging/package/config-group.conf, dst: /usr/lib/systemd/system/recto.service.d/config-group.conf, file_info: {mode: 0644}}
  - {src: packaging/package/default, dst: /etc/default/recto, type: config|noreplace, file_info: {mode: 0644}}
  - {src: packaging/package/recto.toml, dst: /etc/recto/recto.toml, type: config|noreplace, file_info: {mode: 0640, group: recto-config}}
  - {src: dist/staged/manual, dst: /usr/share/doc/recto, type: tree, packager: deb}
  - {src: dist/staged/recto.1.gz, dst: /usr/share/man/man1/recto.1.gz, packager: deb, file_info: {mode: 0644}}
  - {src: dist/staged/recto.1.gz, dst: /usr/share/man/man1/recto.1.gz, type: doc, file_info: {mode: 0644}}
  - {src: dist/staged/recto.bash, dst: /usr/share/bash-completion/completions/recto, file_info: {mode: 0644}}
  - {src: dist/staged/recto.zsh, dst: /usr/share/zsh/vendor-completions/_recto, packager: deb, file_info: {mode: 0644}}
  - {src: dist/staged/recto.zsh, dst: /usr/share/zsh/site-functions/_recto, packager: rpm, file_info: {mode: 0644}}
  - {src: dist/staged/recto.fish, dst: /usr/share/fish/vendor_completions.d/recto.fish, file_info: {mode: 0644}}
  - {src: packaging/monitoring/alerts.yml, dst: /usr/share/recto/monitoring/alerts.yml, file_info: {mode: 0644}}
  - {src: packaging/monitoring/dashboard.json, dst: /usr/share/recto/monitoring/dashboard.json, file_info: {mode: 0644}}
  - {src: LICENSE, dst: /usr/share/doc/recto/copyright, packager: deb, file_info: {mode: 0644}}
  - {src: LICENSE, dst: /usr/share/licenses/recto/LICENSE, type: license, file_info: {mode: 0644}}
  - {dst: /etc/recto, type: dir, file_info: {mode: 0755}}
  - {dst: /usr/lib/systemd/system/recto.service.d, type: dir, file_info: {mode: 0755}}
  - {dst: /usr/share/recto, type: dir, file_info: {mode: 0755}}
  - {dst: /usr/share/recto/monitoring, type: dir, file_info: {mode: 0755}}
  - {dst: /usr/share/licenses/recto, type: dir, packager: rpm, file_info: {mode: 0755}}
  # The rpm shares the completion folders with the shells, which may not be installed.
  - {dst: /usr/share/bash-completion, type: dir, packager: rpm, file_info: {mode: 0755}}
  - {dst: /usr/share/bash-completion/completions, type: dir, packager: rpm, file_info: {mode: 0755}}
  - {dst: /usr/share/fish, type: dir, packager: rpm, file_info: {mode: 0755}}
  - {dst: /usr/share/fish/vendor_completions.d, type: dir, packager: rpm, file_info: {mode: 0755}}
  - {dst: /usr/share/zsh, type: dir, packager: rpm, file_info: {mode: 0755}}
  - {dst: /usr/share/zsh/site-functions, type: dir, packager: rpm, file_info: {mode: 0755}}
