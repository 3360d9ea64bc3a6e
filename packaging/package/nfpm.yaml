# What the packages hold. `make packages` fills in the architecture and the version.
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
overrides:
  deb:
    depends: [libc6 (>= 2.34), libstdc++6, libgcc-s1]
    recommends: [ca-certificates]
  rpm:
    depends: ["libc.so.6(GLIBC_2.34)(64bit)", "libstdc++.so.6()(64bit)", "libgcc_s.so.1()(64bit)"] # SUSE calls the packages otherwise
    recommends: [ca-certificates]
contents:
  - {src: "${PACKAGE_PROGRAM}", dst: /usr/bin/recto, expand: true, file_info: {mode: 0755}}
  - {src: systemd/recto.service, dst: /usr/lib/systemd/system/recto.service, file_info: {mode: 0644}}
  - {src: packaging/package/default, dst: /etc/default/recto, type: config|noreplace, file_info: {mode: 0644}}
  - {src: packaging/package/recto.toml, dst: /etc/recto/recto.toml, type: config|noreplace, file_info: {mode: 0644}}
  - {src: dist/staged/manual, dst: /usr/share/doc/recto, type: tree}
  - {src: dist/staged/recto.1.gz, dst: /usr/share/man/man1/recto.1.gz, file_info: {mode: 0644}}
  - {src: dist/staged/recto.bash, dst: /usr/share/bash-completion/completions/recto, file_info: {mode: 0644}}
  - {src: dist/staged/recto.zsh, dst: /usr/share/zsh/vendor-completions/_recto, packager: deb, file_info: {mode: 0644}}
  - {src: dist/staged/recto.zsh, dst: /usr/share/zsh/site-functions/_recto, packager: rpm, file_info: {mode: 0644}}
  - {src: dist/staged/recto.fish, dst: /usr/share/fish/vendor_completions.d/recto.fish, file_info: {mode: 0644}}
  - {src: packaging/monitoring/alerts.yml, dst: /usr/share/recto/monitoring/alerts.yml, file_info: {mode: 0644}}
  - {src: packaging/monitoring/dashboard.json, dst: /usr/share/recto/monitoring/dashboard.json, file_info: {mode: 0644}}
  - {src: LICENSE, dst: /usr/share/doc/recto/copyright, file_info: {mode: 0644}}
scripts:
  postinstall: packaging/package/installed.sh
  preremove: packaging/package/removing.sh
  postremove: packaging/package/removed.sh
