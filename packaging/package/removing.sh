#!/bin/sh
# Runs before the package is removed or upgraded. deb: remove or upgrade; rpm: 0 or 1.
set -e
[ -d /run/systemd/system ] || exit 0
case "$1" in
remove | 0)
	systemctl disable --now recto.service || true
	[ ! -e /etc/systemd/system/recto-llm.service ] || systemctl disable --now recto-llm.service || true ;;
esac
