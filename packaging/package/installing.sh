#!/bin/sh
# Runs before the package is installed or upgraded. Creates the group that may read the configuration. Its name
# must differ from that of the service, which systemd uses for the service's dynamic user and group.
set -e
getent group recto-config >/dev/null || groupadd --system recto-config
