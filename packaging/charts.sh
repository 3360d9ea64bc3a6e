#!/usr/bin/env bash
# Checks the Helm chart and the Compose file as far as that needs neither a cluster nor a network.
# usage: charts.sh HELM FOLDER   (with kubernetes-validate)
set -euo pipefail
helm=$1 bin=$2 out=.cache/chart.yaml
"$helm" lint --strict packaging/chart
for set in nodes=1 service.type=LoadBalancer,disk.class=fast,llm.enabled=true llm.enabled=true,llm.claim=models nodes=3,workers.most=4,workers.waiting=10 \
	nodes=3,autoscaling.enabled=true,workers.most=4,workers.autoscaler=cpu 'trustedProxies={10.244.0.0/16},service.type=NodePort,service.externalTrafficPolicy=Local' \
	service.smtp=25,service.sftp=22,ingress.enabled=true,ingress.host=recto.example,networkPolicy.enabled=true; do
	"$helm" template recto packaging/chart --kube-version 1.30 --set "$set" >$out
	# Schemas of Kubernetes 1.27 to 1.37 are there; those of KEDA's own two kinds are not.
	"$bin/python" - $out <<-'IN' >.cache/known.yaml
		import sys, yaml
		print(yaml.safe_dump_all(o for o in yaml.safe_load_all(open(sys.argv[1])) if not o["apiVersion"].startswith("keda.sh")))
	IN
	for version in 1.27 1.37; do "$bin/python" "$bin/kubernetes-validate" --quiet --strict -k $version .cache/known.yaml; done
done
compose=$(go mod download -json github.com/compose-spec/compose-go/v2@v2.18.0 | jq -r .Dir)/schema/compose-spec.json
"$bin/python" -c 'import json, sys, yaml, jsonschema; jsonschema.validate(yaml.safe_load(open(sys.argv[1])), json.load(open(sys.argv[2])))' packaging/compose.yml "$compose"
# Rules of Compose that its schema does not express.
"$bin/python" - packaging/compose.yml <<-'IN'
	import sys, yaml
	compose = yaml.safe_load(open(sys.argv[1]))
	for name, service in compose["services"].items():
	    if ":" not in service["image"]:
	        sys.exit(f"the image of {name} has no tag")
	    if service.get("read_only") and any("file" not in compose["configs"][c["source"]] for c in service.get("configs", [])):
	        sys.exit(f"{name} is read-only, so its configs must be files")
IN
for set in nodes=2 node=3 disk.size=big service.ftps=21 ingress.enabled=true config=listen=1 config=plain_http=true \
	autoscaling.enabled=true nodes=3,autoscaling.enabled=true,resources.nodes.requests.cpu=null 'trustedProxies={0.0.0.0/0}'; do
	if "$helm" template recto packaging/chart --kube-version 1.30 --set "$set" >/dev/null 2>&1; then echo "the chart accepts $set" && exit 1; fi
done
# expect_lines COUNT TEXT VERSION VALUES checks how many lines of the chart contain the text.
expect_lines() {
	"$helm" template recto packaging/chart --kube-version "$3" --set "$4" >$out
	if [ "$(grep -cF "$2" $out)" != "$1" ]; then echo "Kubernetes $3, $4: expected $1 lines with $2" && exit 1; fi
}
expect_lines 1 'successThreshold: 13' 1.33.5-eks-1 nodes=3
expect_lines 0 successThreshold 1.33 nodes=1
expect_lines 0 successThreshold 1.34 nodes=3
expect_lines 0 replicas: 1.34 nodes=3,autoscaling.enabled=true
expect_lines 0 keda.sh 1.34 workers.most=2,workers.autoscaler=cpu
expect_lines 1 'kind: NetworkPolicy' 1.34 nodes=1
expect_lines 0 RECTO_TLS_CERT 1.34 nodes=1
expect_lines 2 'key: ca.crt' 1.34 monitoring.enabled=true,workers.most=2
expect_lines 1 kubernetes.io/tls 1.34 monitoring.enabled=true
expect_lines 0 kubernetes.io/tls 1.34 monitoring.enabled=true,tlsSecret=own
expect_lines 0 insecureSkipVerify 1.34 monitoring.enabled=true
expect_lines 0 unsafeSsl 1.34 workers.most=2
if [ "$(sed -n 's/^appVersion: //p' packaging/chart/Chart.yaml)" != "$(sed -n 's/^version: //p' packaging/chart/Chart.yaml)" ]; then
	echo "Chart.yaml: appVersion, the tag of the default image, differs from version" && exit 1
fi
echo "chart and Compose file are valid"
