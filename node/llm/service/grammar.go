package service

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// grammarDetectionTimeout limits the request for a local server's list of models.
const grammarDetectionTimeout = 5 * time.Second

// detectGrammar requests the list of models from a server on the LAN, and calls UpdateGrammar.
func (s *Service) detectGrammar(ctx context.Context, p doc.Provider) doc.Provider {
	if !p.LAN {
		return p
	}
	limited, cancel := context.WithTimeout(ctx, grammarDetectionTimeout)
	defer cancel()
	list, err := s.CallBatchAPI(limited, p, http.MethodGet, "/models", nil, "check whether the server accepts a grammar")
	if err != nil {
		return p // a server need not have a list
	}
	return s.UpdateGrammar(ctx, p, list)
}

// UpdateGrammar stores whether the server of p is llama-server on the LAN, according to modelList, its response to
// GET /models. It returns p with the stored ability.
func (s *Service) UpdateGrammar(ctx context.Context, p doc.Provider, modelList []byte) doc.Provider {
	var list struct {
		Data []struct {
			Owner string `json:"owned_by"`
		} `json:"data"`
	}
	accepts := p.LAN && json.Unmarshal(modelList, &list) == nil && len(list.Data) > 0
	for _, model := range list.Data { // a gateway may list the models of several servers
		accepts = accepts && model.Owner == "llamacpp"
	}
	if accepts == p.Abilities.Grammar {
		return p
	}
	_, err := s.Settings().Change(ctx, 0, func(settings *doc.LLMSettings) error {
		for i, stored := range settings.Providers {
			if stored.Name == p.Name && stored.URL == p.URL {
				settings.Providers[i].Abilities.Grammar = accepts
			}
		}
		return nil
	})
	if err != nil {
		s.cfg.Logger.Warn("cannot store whether the LLM server accepts a grammar", "provider", p.Name, "error", err)
		return p
	}
	p.Abilities.Grammar = accepts
	return p
}
