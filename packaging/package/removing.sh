#!/bin/sh
# Runs before the package is removed or upgraded. deb: remove or upgrade; rpm: 0 or 1.
set -e
if [ ! -d /run/systemd/system ]; then # the rpm's preset may have enabled the service
	[ "$1" != 0 ] || systemctl --no-reload disable recto.service >/dev/null 2>&1 || true
	exit 0
fi
case "$1" in
remove | 0)
	systemctl disable --now recto.service || true
	[ ! -e /etc/systemd/system/recto-llm.service ] || systemctl disable --now recto-llm.service || true ;;
esac
