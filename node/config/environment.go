package config

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Variable returns the environment variable of a configuration key: RECTO_LOG_LEVEL for "log.level". It returns ""
// for "data", because RECTO_DATA names the data sets of tests; the command reads RECTO_HOME instead.
func Variable(key string) string {
	if key == "data" {
		return ""
	}
	return "RECTO_" + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
}

// variableSetting is a configuration key whose environment variable is set.
type variableSetting struct {
	key, text string
	field     reflect.Value
}

// findVariables returns the keys of the struct table, and of its subtables, whose variables are not empty.
func findVariables(prefix string, table reflect.Value, getenv func(string) string) (found []variableSetting) {
	for i := range table.NumField() {
		name, field := table.Type().Field(i).Tag.Get("toml"), table.Field(i)
		switch key := prefix + name; {
		case name == "-", key == "folder", Variable(key) == "":
		case field.Kind() == reflect.Struct:
			found = append(found, findVariables(key+".", field, getenv)...)
		case getenv(Variable(key)) != "":
			found = append(found, variableSetting{key, getenv(Variable(key)), field})
		}
	}
	return found
}

// ApplyEnvironment sets each key whose [Variable] is not empty; getenv is usually os.Getenv. A list is separated by
// commas, and a table has the form NAME=VALUE,NAME=VALUE. The RECTO_FOLDER variables describe one watched folder,
// which is added unless c has a folder with that path. Errors name the variable but not its value, which may be a
// secret. ApplyEnvironment does not validate the result. [Load] does not read the environment.
func (c *Config) ApplyEnvironment(getenv func(string) string) error {
	folder, path := &Folder{}, getenv(Variable("folder.path"))
	if path != "" {
		c.Folder = slices.Clone(c.Folder)
		i := slices.IndexFunc(c.Folder, func(f Folder) bool { return f.Path == path })
		if i < 0 {
			i, c.Folder = len(c.Folder), append(c.Folder, Folder{})
		}
		folder = &c.Folder[i]
	}
	ofFolder := findVariables("folder.", reflect.ValueOf(folder).Elem(), getenv)
	if path == "" && len(ofFolder) > 0 {
		return fmt.Errorf("environment variable %s: it applies to no folder: set %s too", Variable(ofFolder[0].key), Variable("folder.path"))
	}
	for _, s := range append(findVariables("", reflect.ValueOf(c).Elem(), getenv), ofFolder...) {
		if expected, ok := parseInto(s.field.Addr().Interface(), s.text); !ok {
			return fmt.Errorf("environment variable %s: the value is invalid: use %s", Variable(s.key), expected)
		}
	}
	return nil
}

// parseInto parses text into the variable that target points to. If that fails, expected describes a valid text.
func parseInto(target any, text string) (expected string, ok bool) {
	var err error
	switch target := target.(type) {
	case *string:
		*target = text
	case *bool:
		*target, err = strconv.ParseBool(text)
		expected = "true or false"
	case *int:
		*target, err = strconv.Atoi(text)
		expected = "an integer"
	case *int64:
		*target, err = strconv.ParseInt(text, 10, 64)
		expected = "an integer"
	case *time.Duration:
		*target, err = time.ParseDuration(text)
		expected = "a duration such as 30s or 10m"
	case *[]string:
		*target = splitList(text)
	case *map[string]string:
		*target = map[string]string{}
		for _, pair := range splitList(text) {
			name, value, found := strings.Cut(pair, "=")
			if !found || name == "" {
				return "the form NAME=VALUE,NAME=VALUE", false
			}
			(*target)[name] = value
		}
	default:
		return "the configuration file for this key", false
	}
	return expected, err == nil
}

// splitList returns the non-empty items of a comma-separated list, without surrounding spaces.
func splitList(text string) (items []string) {
	for item := range strings.SplitSeq(text, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}

// NameVariables adds to an error of [Config.Validate] the environment variables that set the keys it mentions. It
// returns other errors, and nil, unchanged.
func NameVariables(err error, getenv func(string) string) error {
	if err == nil {
		return nil
	}
	var names []string
	all := append(findVariables("", reflect.ValueOf(Config{}), getenv), findVariables("folder.", reflect.ValueOf(Folder{}), getenv)...)
	for _, s := range all {
		if slices.ContainsFunc(strings.Split(err.Error(), "\n"), s.isSubjectOf) {
			names = append(names, Variable(s.key))
		}
	}
	if len(names) == 0 {
		return err
	}
	return fmt.Errorf("environment variable %s: %w", strings.Join(names, ", "), err)
}

// isSubjectOf reports whether a message of Validate is about this setting. Such a message starts with keys, as in
// "tls_cert and tls_key: …", or with a table, as in "learn: after and quiet …". If it quotes a value that the
// variable does not contain, the value came from elsewhere.
func (s variableSetting) isSubjectOf(message string) bool {
	subject, problem, _ := strings.Cut(message, ": ")
	if quoted, err := strconv.QuotedPrefix(problem); err == nil {
		if value, err := strconv.Unquote(quoted); err == nil && !strings.Contains(s.text, value) {
			return false
		}
	}
	name, inTable := strings.CutPrefix(s.key, subject+".")
	return slices.Contains(strings.Fields(subject), s.key) || inTable && strings.Contains(problem, name)
}
