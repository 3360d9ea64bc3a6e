package config

import (
	"os"

	"github.com/recto-edge/recto/node/doc"
)

// LLM holds LLM API keys for this node only, by provider name. Keys for all nodes are set with "recto llm models key".
type LLM struct {
	// Keys can also be set in the environment instead, for example as RECTO_CLOUD_KEY_GPT_4O.
	Keys map[string]string `toml:"keys"`
}

// Key returns the API key of a provider from the configuration or the environment, or "" if there is none.
func (c LLM) Key(provider string) string {
	if key := c.Keys[provider]; key != "" {
		return key
	}
	return os.Getenv(doc.LLMKeyVariable(provider))
}
