#!/bin/sh
# A shared folder for scanners and copiers: Samba beside Recto, with its own settings and password.
# In a cluster run the same script on every node, so that all nodes have the same password.
set -eu
[ "$(id -u)" = 0 ] || { echo "run this as root: recto connect smb setup | sudo sh" >&2; exit 1; }

if ! command -v smbd >/dev/null; then
  if command -v apt-get >/dev/null; then
    DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends samba >&2
  else
    dnf install -y -q samba >&2
  fi
  systemctl disable --now smbd nmbd smb nmb >/dev/null 2>&1 || true # the distribution's service is replaced below
fi

id {{.User}} >/dev/null 2>&1 || useradd --system --user-group --no-create-home --shell /usr/sbin/nologin {{.User}}
group=$(id -gn {{.User}})
install -d -m 2770 -o {{.User}} -g "$group" {{.Folder}}
install -d -m 755 {{.Home}}
install -d -m 700 {{.Home}}/private

cat > {{.Home}}/smb.conf <<'END'
[global]
  server role = standalone server
  server string = Recto
  smb ports = {{.Port}}{{if .Host}}
  interfaces = {{.Host}}
  bind interfaces only = yes{{end}}
  disable netbios = yes
  server min protocol = {{if .Old}}NT1{{else}}SMB2_02{{end}}
  ntlm auth = {{if .Old}}ntlmv1-permitted{{else}}ntlmv2-only{{end}}
  map to guest = never
  restrict anonymous = 2
  load printers = no
  printcap name = /dev/null
  disable spoolss = yes
  max smbd processes = 200
  passdb backend = tdbsam:{{.Home}}/private/passdb.tdb
  private dir = {{.Home}}/private
  state directory = {{.Home}}
  cache directory = {{.Home}}
  lock directory = {{.Home}}
  pid directory = {{.Home}}
  ncalrpc dir = {{.Home}}/ncalrpc

[scans]
  path = {{.Folder}}
  valid users = {{.User}}
  read only = no
  create mask = 0660
  force create mode = 0660
  directory mask = 2770
  force directory mode = 2770
END
printf '%s\n%s\n' {{.Password}} {{.Password}} | smbpasswd -c {{.Home}}/smb.conf -s -a {{.User}} >/dev/null

if [ -d /run/systemd/system ]; then
  cat > /etc/systemd/system/recto-smb.service <<'END'
[Unit]
Description=Shared folder for scanners that deliver to Recto
After=network-online.target
Wants=network-online.target

[Service]
ExecStart=/usr/sbin/smbd --foreground --no-process-group --configfile={{.Home}}/smb.conf
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
END
  systemctl daemon-reload
  systemctl enable recto-smb >/dev/null 2>&1
  systemctl restart recto-smb
  if [ -f /etc/recto/recto.toml ]; then
    mkdir -p /etc/systemd/system/recto.service.d
    printf '[Service]\nReadWritePaths=%s\nSupplementaryGroups=%s\n' {{.Folder}} "$group" > /etc/systemd/system/recto.service.d/smb.conf
    grep -q '^path *= *"{{.Folder}}"' /etc/recto/recto.toml || printf '\n[[folder]]\npath = "{{.Folder}}"\ndelete = true\n' >> /etc/recto/recto.toml
    systemctl daemon-reload
    systemctl try-restart recto
  else
    echo "Import from the folder with: recto up --folder {{.Folder}}" >&2
  fi
else
  echo "Start it with: smbd --foreground --no-process-group --configfile={{.Home}}/smb.conf" >&2
  echo "Import from the folder with: recto up --folder {{.Folder}}" >&2
fi

cat <<END
Enter these settings on the device:

  server     {{or .Host "$(hostname -I 2>/dev/null | cut -d' ' -f1)"}}
  port       {{.Port}}
  share      scans
  user name  {{.User}}
  password   {{.Password}}
END
