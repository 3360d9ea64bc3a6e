package main

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/e2e/nodetest/promise"
)

// promiseFolder holds the record of the public interface. The tests in node/e2e check its other files.
const promiseFolder = "../../node/e2e/testdata/promise/"

// TestPromise_Commands checks the commands, subcommands and flags, all of which the command reference shows.
func TestPromise_Commands(t *testing.T) {
	t.Parallel()
	var lines []string
	for _, c := range cli.Commands(commands()) {
		parts := describeFlags(c, nil)
		for _, sub := range c.Subcommands {
			parts = append(parts, prefixed(sub.Name(), describeFlags(c, &sub))...)
		}
		lines = append(lines, prefixed("recto "+c.Name, parts)...)
	}
	promise.Check(t, promiseFolder+"commands.txt", lines)
}

// prefixed returns prefix alone, followed by prefix with each of the parts.
func prefixed(prefix string, parts []string) []string {
	lines := []string{prefix}
	for _, part := range parts {
		lines = append(lines, prefix+" "+part)
	}
	return lines
}

// describeFlags returns the flags of a subcommand, or of the command if sub is nil, with the types
// of their values. It lists the flags that select the node only for the command, because all subcommands have them.
func describeFlags(c cli.Command, sub *cli.Subcommand) (flags []string) {
	listed := c.ListedFlags()
	if sub != nil {
		listed = c.Flags(sub)
	}
	for _, f := range listed {
		if f.Remote && sub != nil {
			continue
		}
		valueType := strings.ToLower(f.Value)
		if !slices.Contains([]string{"", "int", "uint", "float", "duration"}, valueType) {
			valueType = "string" // the placeholder, such as FILE, is only a help text
		}
		flags = append(flags, strings.TrimSpace("-"+f.Name+" "+valueType))
	}
	return flags
}

// TestPromise_Configuration checks the configuration keys, their types and their environment variables.
func TestPromise_Configuration(t *testing.T) {
	t.Parallel()
	promise.Check(t, promiseFolder+"configuration.txt", describeKeys(t, "", reflect.TypeFor[config.Config]()))
}

// describeKeys returns the keys of the TOML table that decodes into the struct table, and of its subtables.
func describeKeys(t *testing.T, prefix string, table reflect.Type) (lines []string) {
	t.Helper()
	for _, field := range reflect.VisibleFields(table) {
		name := field.Tag.Get("toml")
		switch key := prefix + name; {
		case name == "-":
		case field.Type.Kind() == reflect.Struct:
			lines = append(lines, describeKeys(t, key+".", field.Type)...)
		case field.Type.Kind() == reflect.Slice && field.Type.Elem().Kind() == reflect.Struct:
			lines = append(lines, key+" list of tables")
			lines = append(lines, describeKeys(t, key+".", field.Type.Elem())...)
		default:
			typeName, _ := describeConfigValue(t, reflect.Zero(field.Type).Interface())
			lines = append(lines, key+" "+typeName)
			if variable := config.Variable(key); variable != "" {
				lines = append(lines, key+" variable "+variable)
			}
		}
	}
	return lines
}

// TestPromise_Metrics checks the names, labels and types of all metrics, whether or not they have a value.
func TestPromise_Metrics(t *testing.T) {
	t.Parallel()
	var lines []string
	for _, m := range describeMetrics(t) {
		labels := slices.Sorted(slices.Values(m.labels))
		series := func(suffix string, more ...string) string {
			return m.name + suffix + "{" + strings.Join(slices.Concat(labels, more), ",") + "}"
		}
		lines = append(lines, m.name+" "+m.kind)
		if m.kind == "histogram" {
			lines = append(lines, series("_bucket", "le"), series("_count"), series("_sum"))
		} else {
			lines = append(lines, series(""))
		}
	}
	promise.Check(t, promiseFolder+"metrics.txt", lines)
}
