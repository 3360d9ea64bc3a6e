#!/bin/sh
# quiet.sh RECTO FILE...: count the packets that a node lets out while nothing may leave, then
# compare what leaves with its ledger.
#
# The node runs in a network of its own. Its only way out, for names too, is a cable to a second
# one, in which a stand-in for a provider answers (lab/standin). First a model outside is on and
# no rule lets anything leave: the files are read, and no packet may go. Then a name is asked for
# on purpose, and packets have to be seen, or the count would prove nothing. At last a rule lets
# text leave, the files are read again, and the bodies that the stand-in got have to be those of
# the ledger, by their SHA-256. Exits with 1 where any of this is not so.
set -eu
trap 'exit 1' INT TERM # so that what was started ends, too
standin=${STANDIN:-$(dirname "$1")/standin}
[ -x "$standin" ] || go build -o "$standin" ./lab/standin
[ "${QUIET_INSIDE:-}" ] || exec env QUIET_INSIDE=1 STANDIN="$standin" unshare -rnm sh "$0" "$@"

program=$1; shift
dir=$(mktemp -d)
export RECTO_HOME="$dir/data"
far=10.9.0.1 mac=02:00:00:00:00:01
unshare -n sleep infinity & beyond=$!
trap 'kill $beyond; rm -rf "$dir"' EXIT
until [ "$(readlink /proc/$beyond/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.1; done
there() { nsenter -t $beyond -n "$@"; }
ip link set lo up
ip link add out type veth peer name in
ip link set in netns $beyond; there ip link set in address $mac
ip link set out addrgenmode none; there ip link set in addrgenmode none # or the kernel itself looks for routers
ip addr add 10.9.0.2/24 dev out; there ip addr add $far/24 dev in
there ip link set lo up; there ip link set in up; ip link set out up
ip route add default via $far
echo "nameserver $far" >"$dir/names"; mount --bind "$dir/names" /etc/resolv.conf
ip neigh add $far lladdr $mac dev out # so that packets go, and not only the question who that is
sent() { awk '$1 == "out:" { print $11 }' /proc/net/dev; }

there "$standin" -listen $far:80 >"$dir/standin.log" & provider=$!
"$program" up --data "$RECTO_HOME" --listen 127.0.0.1:8420 >"$dir/node.log" 2>&1 & node=$!
trap 'kill $node; wait $node || true; kill $provider $beyond; rm -rf "$dir"' EXIT
until grep -q 'msg=ready' "$dir/node.log"; do kill -0 $node; sleep 1; done
recto() { "$program" "$@"; }
model() { recto llm models add "$@" --kind openai --model gpt-4o --price-in 1 --price-out 1 >/dev/null; }

model outside --endpoint https://models.example/v1
recto llm limits month=1 >/dev/null
recto llm models on outside >/dev/null
before=$(sent)
recto submit --wait "$@" >/dev/null || true # some files of a set cannot be read
left=$(($(sent) - before))
echo "nothing allowed: $left packets left while $# files were read, names included"
before=$(sent)
recto llm models test outside >/dev/null 2>&1 || true
seen=$(($(sent) - before))
echo "a name asked for on purpose: $seen packets"

recto llm models rm outside >/dev/null
model near --endpoint http://$far/v1
recto llm policy all=redacted-excerpt >/dev/null
recto llm models on near >/dev/null
mkdir "$dir/again"
for f in "$@"; do # with one more byte they are other documents, and look the same
	{ cat "$f"; echo; } >"$dir/again/$(basename "$f")"
done
recto submit --wait "$dir"/again/* >/dev/null || true
grep -o 'sha256 [0-9a-f]*' "$dir/standin.log" | cut -d' ' -f2 | sort >"$dir/got"
recto llm egress ls --limit 1000 --json | grep -o "\"to\":\"$far[^}]*" | grep -o 'body_sha256":"[0-9a-f]*' | cut -d'"' -f3 | sort >"$dir/noted"
questions=$(wc -l <"$dir/got")
if cmp -s "$dir/got" "$dir/noted"; then same="the same"; else same="NOT the same"; fi
echo "text allowed: $questions questions arrived, $(wc -l <"$dir/noted") stand in the ledger, by their SHA-256 $same"
recto llm egress check
[ "$left" = 0 ] && [ "$seen" -gt 0 ] && [ "$questions" -gt 0 ] && [ "$same" = "the same" ]
