#!/usr/bin/env bash
# Starts a node on embedded defaults, reads the sample documents, and prints one in full and a line for each of the
# others. It then approves a supplier's first invoice, shows that the next needs no review, and leaves the UI up.
# Stop it with: make demo-stop
set -euo pipefail
bin=$1
home=${RECTO_DEMO_DIR:-.cache/demo}
addr=${RECTO_DEMO_ADDR:-127.0.0.1:8420}
mkdir -p "$home"
log=$home/node.log

if [ -f "$home/pid" ] && kill -0 "$(cat "$home/pid")" 2>/dev/null; then
  echo "The demo node is up already."
else
  setsid nohup "$bin" up --data "$home/data" --listen "$addr" >"$log" 2>&1 </dev/null &
  echo $! >"$home/pid"
fi

for _ in $(seq 1 150); do
  # grep -q would close the pipe early, and so make the status command fail.
  if "$bin" status --data "$home/data" 2>/dev/null | grep ', ready$' >/dev/null; then break; fi
  if ! kill -0 "$(cat "$home/pid")" 2>/dev/null; then
    echo "The node did not start; it said:"; cat "$log"; exit 1
  fi
  sleep 0.2
done

shown=receipt-restaurant.pdf
echo "Reading the sample documents. A tick marks a value that Recto accepts."
if ! "$bin" submit --data "$home/data" --wait packaging/samples/*.pdf packaging/samples/*.jpg >"$home/results.txt"; then
  cat "$home/results.txt"; exit 1
fi

# The results are separated by empty lines, and each begins with its file's name.
echo
awk -v RS= -v shown="$shown" '$1 == shown' "$home/results.txt"
echo
echo "The other documents (all values are in $home/results.txt):"
"$bin" ls --data "$home/data" | awk -v shown="$shown" 'NR > 1 && $7 != shown {
  line = sprintf("  %-7s %-9s %-25s", $2, $3, $7)
  for (i = 8; i <= NF; i++) line = line " " $i
  print line
}'
awk '/^[^ ]/ && $3 == "review" { name = $1 }
  NF == 0 { name = "" }
  name != "" && sub(/^  review: /, "") {
    if ($1 == "missing_field" && NF == 2) $0 = "the required field \"" $2 "\" was not found on the page"
    else if ($1 == "unverified_field" && NF == 2) $0 = "nothing on the page confirms the value of \"" $2 "\""
    else if ($1 ~ /^unread_wording/) $0 = "nobody has read the wording of this supplier yet"
    else if (!sub(/^[a-z_]+: /, "")) gsub(/_/, " ", $1)
    if (!waiting++) print "\nWaiting for review in the inbox:"
    print "  " name ": " $0
  }' "$home/results.txt"

# submit prints a line with the name, ID and state of a document, and then its values.
read -r _ first state _ < <(grep '^invoice-scanned.pdf ' "$home/results.txt")
echo
echo "Any sentence can change what to pay, so a person reads the first invoice of each supplier."
if [ "$state" = review ]; then
  echo "The demo approves invoice-scanned.pdf for you: recto review $first --approve"
  "$bin" review "$first" --approve --data "$home/data" >/dev/null
fi
"$bin" submit --data "$home/data" --wait packaging/samples/next/invoice-next.pdf >"$home/next.txt"
read -r _ _ state _ <"$home/next.txt"
if [ "$state" != "done" ]; then
  echo "The supplier's next invoice should have finished without review:"; cat "$home/next.txt"; exit 1
fi
echo "The supplier's next invoice has no new wording, and finishes without review:"
grep -E '^invoice-next.pdf | (invoice_number|seller_name|payment:) ' "$home/next.txt"
echo
echo "The UI is up at http://$addr (process $(cat "$home/pid"), data in $home/data)."
grep -ho 'http[^ ]*/setup?token=[^ ]*' "$log" | tail -1 | sed 's/^/Create your account with this one-time link: /' || true
echo "Stop it with: make demo-stop"
