package oidc

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// refused says to a person why they cannot enter; detail is the word by which an admin finds it in the log.
func refused(detail, message string, err error) error {
	return &doc.Error{Code: doc.Forbidden, Detail: detail, Message: message, Err: err}
}

// refusal says why a token that did not hold does not: it is looked at once more, one check after the other.
func (c client) refusal(ctx context.Context, raw string, err error) error {
	id, unsigned := c.found.Verifier(&oidc.Config{SkipClientIDCheck: true, SkipIssuerCheck: true, SkipExpiryCheck: true}).Verify(ctx, raw)
	var old *oidc.TokenExpiredError
	switch {
	case unsigned != nil:
		return refused("wrong_signature", "the provider's answer is not signed with its key: an admin has to check the provider", err)
	case id.Issuer != c.Address:
		return refused("wrong_issuer", "the answer comes from another provider: an admin has to check the issuer", err)
	case !slices.Contains(id.Audience, c.Provider.Client):
		return refused("wrong_audience", "the provider's answer is meant for another program: an admin has to check the client ID", err)
	case errors.As(err, &old):
		return refused("expired", "the provider's answer has expired: try again. If it happens again, the clocks of Recto and the provider differ", err)
	}
	return refused("wrong_signature", "the provider's answer is not signed with its key: an admin has to check the provider", err)
}

// answers is the kind of those that let somebody in, in the shared state, by nonce.
const answers = "oidc-answer"

// once refuses an answer that let somebody in before, on whichever member.
func once(ctx context.Context, s connect.State, nonce string) error {
	raw, err := json.Marshal(time.Now().UTC())
	if err != nil {
		return err
	}
	if err = s.Put(ctx, answers, nonce, raw, 0); doc.CodeOf(err) == doc.Conflict {
		return refused("used_before", "the provider's answer was used before: sign in again", nil)
	}
	return err
}

// tidy forgets answers that are too old to be accepted again.
func tidy(ctx context.Context, s connect.State, now time.Time) error {
	for nonce, raw := range s.List(answers) {
		var at time.Time
		if json.Unmarshal(raw, &at) == nil && now.Sub(at) < session {
			continue
		}
		if err := s.Delete(ctx, answers, nonce); err != nil {
			return err
		}
	}
	return nil
}
