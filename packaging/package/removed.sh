#!/bin/sh
# Runs after the package was removed, and when its configuration is purged, too. Documents are never removed.
set -e
[ ! -d /run/systemd/system ] || systemctl daemon-reload || true
[ "$1" != remove ] || [ ! -d /etc/recto ] || : >/etc/recto/.removed
[ "$1" != purge ] || [ ! -e /etc/recto/.removed ] || { rm /etc/recto/.removed && rmdir --ignore-fail-on-non-empty /etc/recto; }
case "$1" in
remove | 0) [ ! -e /var/lib/recto ] || echo "The documents stay in /var/lib/recto. To delete them, too: rm -r /var/lib/recto /var/lib/private/recto" ;;
esac
case "$1" in
remove | 0) [ ! -e /var/lib/recto-llm ] || echo "The local language model stays. To delete it: rm -rf /var/lib/recto-llm /etc/systemd/system/recto-llm.service" ;;
esac
