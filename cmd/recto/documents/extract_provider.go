package documents

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// The environment variables with an API key for "recto extract --llm".
const (
	llmKeyVariable    = "RECTO_LLM_KEY"
	openAIKeyVariable = "OPENAI_API_KEY"
)

// openAIURLVariables name the server to which the key in openAIKeyVariable belongs. The second is the older name.
var openAIURLVariables = []string{"OPENAI_BASE_URL", "OPENAI_API_BASE"}

// lanProvider is the value of --llm for a compatible server in the user's own network.
const lanProvider = "lan"

var providerNames = []string{string(doc.ProviderOpenAI), string(doc.ProviderAzure), string(doc.ProviderCompatible), lanProvider}

// hostedModels are the names of models that select their provider, with its endpoint.
var hostedModels = []struct {
	pattern  *regexp.Regexp
	provider doc.ProviderKind
	endpoint string
}{
	{regexp.MustCompile(`^((ft:|chat)?gpt-\d|o\d($|-))`), doc.ProviderOpenAI, ""},
	{regexp.MustCompile(`^claude-`), doc.ProviderCompatible, "https://api.anthropic.com/v1"},
	{regexp.MustCompile(`^gemini-`), doc.ProviderCompatible, "https://generativelanguage.googleapis.com/v1beta/openai"},
}

// selectProvider replaces a model name in --llm by its provider, and applies the environment's address for OpenAI.
func (f *modelFlags) selectProvider() error {
	if name := f.provider; !slices.Contains(providerNames, name) {
		if f.model != "" && f.model != name {
			return fmt.Errorf("--llm %s is not a provider, and --llm-model already names the model: use --llm %s", name, strings.Join(providerNames, ", --llm "))
		}
		f.provider, f.model = string(doc.ProviderCompatible), name
		for _, m := range hostedModels {
			if m.pattern.MatchString(name) {
				f.provider, f.needsKey, f.endpoint = string(m.provider), f.endpoint == "", cmp.Or(f.endpoint, m.endpoint)
			}
		}
	}
	f.needsKey = f.needsKey || f.provider == string(doc.ProviderOpenAI) || f.provider == string(doc.ProviderAzure)
	if _, server := openAIServer(); f.provider == string(doc.ProviderOpenAI) {
		f.endpoint = cmp.Or(f.endpoint, server)
	}
	return f.selectKey()
}

// selectKey reads the model's API key from the environment. In a route, llmKeyVariable could belong to any model, and
// openAIKeyVariable belongs only to its own server.
func (f *modelFlags) selectKey() error {
	switch {
	case f.keyFile != "" && f.keyVariable != "":
		return errors.New("--llm-key-env cannot be combined with --llm-key-file: remove one of them")
	case f.keyFile != "":
		return nil
	case f.keyVariable != "":
		if f.key = strings.TrimSpace(os.Getenv(f.keyVariable)); f.key == "" { // the argument is not shown, because it may be the key
			return errors.New("the variable that --llm-key-env names is empty: pass the variable's name without $, and export the variable")
		}
		return nil
	case !f.isInRoute:
		f.key = strings.TrimSpace(os.Getenv(llmKeyVariable))
	}
	if f.key != "" || f.provider != string(doc.ProviderOpenAI) {
		return nil
	}
	f.key = strings.TrimSpace(os.Getenv(openAIKeyVariable))
	switch variable, server := openAIServer(); {
	case f.key == "":
	case server != "" && hostOf(f.endpoint) != hostOf(server):
		return fmt.Errorf("the key in %s is not sent to %s, because %s names %s: remove --llm-endpoint, or %s",
			openAIKeyVariable, hostOf(f.endpoint), variable, hostOf(server), f.keyAdvice(llmKeyVariable))
	case server == "" && f.isInRoute && f.endpoint != "":
		return fmt.Errorf("with several models, the key in %s is not sent to --llm-endpoint: %s", openAIKeyVariable, f.keyAdvice(""))
	}
	return nil
}

// keyAdvice returns how to pass the API key. variables are those that a single model uses by default.
func (f *modelFlags) keyAdvice(variables string) string {
	if f.isInRoute {
		return "add --llm-key-env NAME or --llm-key-file FILE"
	}
	return "set " + variables + ", or add --llm-key-file"
}

// openAIServer returns the address that replaces OpenAI's in the environment and the name of its variable, or two empty
// strings.
func openAIServer() (variable, address string) {
	for _, name := range openAIURLVariables {
		if address := strings.TrimSpace(os.Getenv(name)); address != "" {
			return name, address
		}
	}
	return "", ""
}

// hostOf returns the host and port of an address that may lack its scheme.
func hostOf(address string) string {
	if !strings.Contains(address, "://") {
		address = "//" + address
	}
	u, err := url.Parse(address)
	if err != nil {
		return address
	}
	return strings.ToLower(u.Host)
}

// checkComplete returns one error that names everything that setup still needs. A missing key alone is no usage error,
// and is left to open.
func (f *modelFlags) checkComplete(setup doc.LLMSetup) error {
	var missing []string
	if !slices.Contains(doc.LLMConsents, setup.Send) {
		missing = append(missing, "nothing is sent without your consent: add --llm-send redacted, --llm-send unredacted or --llm-send images")
	}
	if setup.URL == "" && setup.Provider != doc.ProviderOpenAI {
		advice := "the server address is missing: add --llm-endpoint URL"
		if !setup.LAN && setup.Provider == doc.ProviderCompatible {
			advice += "; for a server in your network, use --llm lan --llm-model NAME; for OpenAI, --llm openai"
		}
		missing = append(missing, advice)
	}
	if setup.Model == "" && setup.Provider == doc.ProviderCompatible {
		missing = append(missing, "the model name is missing: add --llm-model NAME")
	}
	if len(missing) == 0 {
		return nil
	}
	if f.needsKey && f.key == "" && f.keyFile == "" {
		missing = append(missing, f.missingKeyError().Error())
	}
	return errors.New(strings.Join(missing, "\n"))
}

// missingKeyError returns the error that names the ways to pass the API key.
func (f *modelFlags) missingKeyError() error {
	variables := llmKeyVariable
	if f.provider == string(doc.ProviderOpenAI) {
		variables += " or " + openAIKeyVariable
	}
	return fmt.Errorf("the API key is missing: %s", f.keyAdvice(variables))
}
