package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/BurntSushi/toml"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

const regenerateReference = "RECTO_REFERENCE=write go test ./cmd/recto -run TestReference"

// referencePage builds a Markdown page of docs/reference.
type referencePage struct{ strings.Builder }

func newReferencePage(title, introduction string) *referencePage {
	page := &referencePage{}
	fmt.Fprintf(page, "<!-- Generated; do not edit. To update: %s -->\n\n# %s\n\n%s\n", regenerateReference, title, introduction)
	return page
}

// table starts a table with the given column headings.
func (p *referencePage) table(headings ...string) {
	p.WriteString("\n")
	p.row(headings...)
	p.WriteString(strings.Repeat("|---", len(headings)) + "|\n")
}

func (p *referencePage) row(cells ...string) {
	for _, cell := range cells {
		p.WriteString("| " + strings.ReplaceAll(cell, "|", `\|`) + " ")
	}
	p.WriteString("|\n")
}

// check fails if the named file differs from the page. With RECTO_REFERENCE=write, it writes the file instead.
func (p *referencePage) check(t *testing.T, name string) {
	t.Helper()
	path := filepath.Join("..", "..", "docs", "reference", name)
	if os.Getenv("RECTO_REFERENCE") == "write" {
		if err := os.WriteFile(path, []byte(p.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	stored, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if string(stored) != p.String() {
		t.Errorf("docs/reference/%s is out of date. Run: %s", name, regenerateReference)
	}
}

// codeSpan formats text as Markdown code, unless it is empty.
func codeSpan(text string) string {
	if text == "" {
		return ""
	}
	return "`" + text + "`"
}

// descPattern matches prometheus.Desc.String, which is the only access to a descriptor's fields.
var descPattern = regexp.MustCompile(`fqName: "(\w+)", help: ("(?:[^"\\]|\\.)*"),.* variableLabels: \{(.*?)\}`)

// metricDescription describes one of Recto's own metrics.
type metricDescription struct {
	name, kind, help string
	labels           []string
}

// describeMetrics starts a node and returns the metrics that it registers.
func describeMetrics(t *testing.T) (described []metricDescription) {
	t.Helper()
	metrics := nodetest.New(t, nil).Add().Node().Metrics()
	metrics.ObserveStage("total", 0) // Gather omits a histogram without samples
	metrics.ObserveRequest("GET", "", 404, 0)
	families, err := metrics.Registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	types := map[string]string{}
	for _, family := range families {
		types[family.GetName()] = strings.ToLower(family.GetType().String())
	}
	descs := make(chan *prometheus.Desc)
	go func() { metrics.Registry.Describe(descs); close(descs) }()
	for desc := range descs {
		m := descPattern.FindStringSubmatch(desc.String())
		if m == nil {
			t.Errorf("cannot parse %s", desc)
		}
		if m == nil || !strings.HasPrefix(m[1], "recto_") {
			continue
		}
		help, err := strconv.Unquote(m[2])
		if err != nil || help == "" {
			t.Errorf("%s has no valid help text: %s", m[1], m[2])
		}
		conventionalType := "gauge" // for a metric without samples
		if strings.HasSuffix(m[1], "_total") {
			conventionalType = "counter"
		}
		labels := strings.FieldsFunc(m[3], func(r rune) bool { return r == ',' })
		described = append(described, metricDescription{m[1], cmp.Or(types[m[1]], conventionalType), help, labels})
	}
	return described
}

func TestReferenceMetrics(t *testing.T) {
	t.Parallel()
	metrics := describeMetrics(t)
	slices.SortFunc(metrics, func(a, b metricDescription) int {
		return cmp.Or(strings.Compare(a.kind, b.kind), strings.Compare(a.name, b.name))
	})
	page := newReferencePage("Metrics reference", "Each node serves these metrics at `GET /metrics` in the Prometheus text format, together with the standard `go_*` and\n"+
		"`process_*` metrics. A metric with labels appears once it has a value. A connection's own metrics appear on the node that serves the connection.\n\n"+
		"Counters (`_total`) and histograms count the work of one node: add them up with `sum`. Every node reports the gauges of health, nodes, disks, certificates,\n"+
		"workers, backups, documents and the queue for the whole cluster: combine them with `max`, or with `min` where 0 is the bad value.\n"+
		"[Backups and monitoring](../operate.md#check-health) describes the checks and the alert rules.")
	var rows [][]string // kind, names and description; metrics with the same kind and description share a row
	for _, m := range metrics {
		name := m.name
		if len(m.labels) > 0 {
			name += "{" + strings.Join(m.labels, ",") + "}"
		}
		if i := slices.IndexFunc(rows, func(row []string) bool { return row[0] == m.kind && row[2] == m.help }); i >= 0 {
			rows[i][1] += ", " + codeSpan(name)
		} else {
			rows = append(rows, []string{m.kind, codeSpan(name), m.help})
		}
	}
	for i, row := range rows {
		if i == 0 || row[0] != rows[i-1][0] {
			page.table(row[0]+" and labels", "description")
		}
		page.row(row[1:]...)
	}
	page.check(t, "metrics.md")
}

// environmentIntroduction explains the environment variables in the configuration reference.
const environmentIntroduction = "## Environment variables\n\n" +
	"Each key has a variable: `RECTO_`, its table and its name, in capitals and joined by `_`. " +
	"For `bucket` under `[blob.s3]`, that is `RECTO_BLOB_S3_BUCKET`. Only `data` has `RECTO_HOME` instead. `RECTO_CONFIG` names the file.\n" +
	"A [flag](commands.md#recto-up) overrides a variable, a variable overrides the file, and the file overrides the default.\n\n" +
	"    RECTO_LISTEN=:8420 RECTO_LOG_FORMAT=json RECTO_READING_LANGUAGES=de,en recto up\n\n" +
	"- A list is separated by commas, and a table has the form `NAME=VALUE,NAME=VALUE`. A boolean is `true` or `false`.\n" +
	"- An invalid value stops the start, and the error names the variable. Empty and unknown variables are ignored.\n" +
	"- The `RECTO_FOLDER_` variables describe one watched folder, in addition to those in the file. `--folder` replaces its path.\n" +
	"- `doctor`, `nodes rebuild` and `nodes recover` read the same variables, so run them with the node's environment.\n" +
	"  The [flags of `nodes worker`](commands.md#recto-nodes-worker) name their variables."

// keyDescription is an entry of node/config/keys.toml.
type keyDescription struct{ Description, Default string }

func TestReferenceConfiguration(t *testing.T) {
	t.Parallel()
	var descriptions map[string]keyDescription
	if _, err := toml.DecodeFile("../../node/config/keys.toml", &descriptions); err != nil {
		t.Fatal(err)
	}
	page := newReferencePage("Configuration reference", "The configuration file is optional and in TOML format: `recto up --config recto.toml`. Changes require a restart.\n"+
		"Unknown keys are errors. A duration is a string such as `\"30s\"` or `\"10m\"`.\n\n"+environmentIntroduction)
	writeConfigTable(t, page, "Top-level keys", "", reflect.ValueOf(config.Default()), descriptions)
	for key := range descriptions {
		t.Errorf("node/config/keys.toml describes %s, which is not a configuration key", key)
	}
	page.check(t, "configuration.md")
}

// writeConfigTable writes a section for the TOML table whose default values are in the struct defaults, followed by
// sections for its subtables. It deletes the descriptions that it uses.
func writeConfigTable(t *testing.T, page *referencePage, heading, prefix string, defaults reflect.Value, descriptions map[string]keyDescription) {
	t.Helper()
	fmt.Fprintf(page, "\n## %s\n", heading)
	page.table("key", "type", "default", "description")
	type subtable struct {
		heading, key string
		defaults     reflect.Value
	}
	var subtables []subtable
	for i := range defaults.NumField() {
		name, value := defaults.Type().Field(i).Tag.Get("toml"), defaults.Field(i)
		key := prefix + name
		switch {
		case name == "-":
		case value.Kind() == reflect.Struct:
			subtables = append(subtables, subtable{"[" + key + "]", key, value})
		case value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Struct:
			subtables = append(subtables, subtable{"[[" + key + "]]", key, reflect.Zero(value.Type().Elem())})
		default:
			entry := descriptions[key]
			delete(descriptions, key)
			if entry.Description == "" {
				t.Errorf("node/config/keys.toml does not describe %s", key)
			}
			if variable := "RECTO_" + strings.ToUpper(strings.ReplaceAll(key, ".", "_")); key != "data" && config.Variable(key) != variable {
				t.Errorf("the reference says that the variable of %s is %s, but it is %q", key, variable, config.Variable(key))
			}
			typeName, literal := describeConfigValue(t, value.Interface())
			page.row(codeSpan(name), typeName, cmp.Or(entry.Default, codeSpan(literal)), entry.Description)
		}
	}
	for _, sub := range subtables {
		writeConfigTable(t, page, codeSpan(sub.heading), sub.key+".", sub.defaults, descriptions)
	}
}

// describeConfigValue returns the name of a value's type and its TOML literal, which is empty for an empty value.
func describeConfigValue(t *testing.T, value any) (typeName, literal string) {
	t.Helper()
	switch value := value.(type) {
	case string:
		if value == "" {
			return "string", ""
		}
		return "string", strconv.Quote(value)
	case bool:
		return "boolean", fmt.Sprint(value)
	case int, int64:
		return "integer", fmt.Sprint(value)
	case time.Duration:
		return "duration", strconv.Quote(strings.Replace(value.String(), "m0s", "m", 1))
	case []string:
		if len(value) == 0 {
			return "list of strings", ""
		}
	case map[string]string:
		if len(value) == 0 {
			return "table of strings", ""
		}
	}
	t.Fatalf("cannot describe the default value %#v", value)
	return "", ""
}
