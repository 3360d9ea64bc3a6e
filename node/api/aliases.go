package api

import "strings"

// pathAliases maps API paths whose names mislead to their usual names. Both work. An entry also covers the paths below
// it, and the longest entry wins. Paths are relative to Prefix, and an alias must keep the path's parameters.
var pathAliases = map[string]string{
	"/alarm":                       "/alerts",
	"/api-keys/:key/sees":          "/api-keys/:key/scope",
	"/cloud":                       "/llm",
	"/cloud/again":                 "/llm/retry",
	"/cloud/asked":                 "/llm/usage",
	"/cloud/back":                  "/llm/rollback",
	"/cloud/proofs":                "/llm/validation",
	"/cloud/providers/:name/trial": "/llm/providers/:name/evaluation",
	"/cluster/members":             "/cluster/nodes",
	"/documents/:id/account":       "/documents/:id/bank-account",
	"/documents/:id/before":        "/documents/:id/duplicates",
	"/documents/:id/parts":         "/documents/:id/split",
	"/keeping":                     "/retention",
	"/site":                        "/companies",
	"/suppliers/:supplier/same":    "/suppliers/:supplier/merge",
	"/suppliers/use":               "/suppliers/import/apply",
	"/types/:type/try":             "/types/:type/dry-run",
	"/users/:user/second":          "/users/:user/second-factor",
	"/users/:user/sees":            "/users/:user/scope",
}

// aliasPath returns the alternative URL path under which an API route is also served. It replaces the start of
// path according to the table pathAliases. It returns "" if the path has no alias.
func aliasPath(path string) string {
	relative, isAPI := strings.CutPrefix(path, Prefix)
	for end := len(relative); isAPI && end > 0; end = strings.LastIndexByte(relative[:end], '/') {
		if alias, ok := pathAliases[relative[:end]]; ok {
			return Prefix + alias + relative[end:]
		}
	}
	return ""
}

// withAliases returns table with an additional entry after each route that has an alias. A request to the alias is
// served as the original route, so permissions, access scope, audit events, logs and metrics labels are the same.
func withAliases(table []route) []route {
	var out []route
	for _, original := range table {
		out = append(out, original)
		if path := aliasPath(original.path); path != "" {
			alias := original
			alias.path, alias.aliasOf = path, &original
			out = append(out, alias)
		}
	}
	return out
}

// originalPath returns the URL path of the route that r is an alias for. It returns "" if r is not an alias.
func (r route) originalPath() string {
	if r.aliasOf == nil {
		return ""
	}
	return r.aliasOf.path
}
