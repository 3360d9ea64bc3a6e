package provider

import (
	"net/url"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// storePattern matches an error that names the parameter store.
var storePattern = regexp.MustCompile(`\bstore\b`)

// isOpenAIHost reports whether p has one of OpenAI's own endpoints, whatever its kind.
func isOpenAIHost(p doc.Provider) bool {
	u, err := url.Parse(p.URL)
	return err == nil && strings.HasSuffix(strings.ToLower(u.Hostname()), ".openai.com")
}

// mayStore reports whether the provider of p may store a request unless the request forbids that. Other servers do not
// receive the parameter, because some reject it.
func mayStore(p doc.Provider) bool {
	return p.Kind == doc.ProviderOpenAI || p.Kind == doc.ProviderAzure || isOpenAIHost(p)
}

// noStoreParameter forbids storing a request. The client library omits the value false.
const noStoreParameter = `,"store":false`
