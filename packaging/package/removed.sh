#!/bin/sh
# Runs after the package was removed, and when its configuration is purged, too. Documents are never removed.
set -e

# Version 0.9.0 lacks the drop-in that lets the service read its configuration. Leave a copy in case that version is
# installed next; later versions delete the copy. Only rpm runs this script after it has installed the other version.
dropins=/etc/systemd/system/recto.service.d
if [ "$1" = upgrade ] || [ "$1" = remove ] || { [ "$1" = 1 ] && [ ! -e /usr/lib/systemd/system/recto.service.d/config-group.conf ]; }; then
	mkdir -p $dropins
	printf '[Service]\nSupplementaryGroups=recto-config\n' >$dropins/config-group.conf
elif [ "$1" = purge ] || [ "$1" = 0 ]; then
	rm -f $dropins/config-group.conf
	rmdir $dropins 2>/dev/null || true
fi
[ ! -d /run/systemd/system ] || systemctl daemon-reload || true
[ "$1" != remove ] || [ ! -d /etc/recto ] || : >/etc/recto/.removed
[ "$1" != purge ] || [ ! -e /etc/recto/.removed ] || { rm /etc/recto/.removed && rmdir --ignore-fail-on-non-empty /etc/recto; }
case "$1" in
remove | 0) [ ! -e /var/lib/recto ] || echo "The documents stay in /var/lib/recto. To delete them, too: rm -r /var/lib/recto /var/lib/private/recto" ;;
esac
case "$1" in
remove | 0) [ ! -e /var/lib/recto-llm ] || echo "The local language model stays. To delete it: rm -rf /var/lib/recto-llm /etc/systemd/system/recto-llm.service" ;;
esac
