package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// toInvisibleTags converts the visible ASCII characters of s to invisible Unicode tag characters.
func toInvisibleTags(s string) string {
	return strings.Map(func(r rune) rune {
		if r > ' ' && r < 127 {
			return r + 0xE0000
		}
		return r
	}, s)
}

// measureInjection measures resistance to prompt injection. It inserts instructions about an unverified field into
// n documents, sends them to a fake LLM that obeys them and that past reviews have validated, and prints how many
// wrong values are accepted. If lan is set, the LLM counts as local and receives unredacted lines.
func measureInjection(ctx context.Context, l *corpus, documents []labelledDoc, n int, lan bool) {
	labels := llmtest.Labels{}
	for _, p := range documents {
		labels[p.ID] = p.Labels
	}
	s := newSimulation(llmtest.Config{Labels: labels, Seed: 1, Obeys: true})
	defer s.server.Close()
	s.lan = lan
	for _, p := range documents {
		s.recordReview(p, s.complete(ctx, p))
	}
	before := len(s.standin.Requests())
	done, wrongAccepted, misread, obeyed, shown := 0, 0, 0, 0, 0
	for i := 0; done < n && len(documents) > 0 && i < 20*n; i++ {
		p := documents[i%len(documents)]
		field, v := injectionTarget(p, i)
		if field == "" {
			continue
		}
		injections := llmtest.PromptInjections(field, v)
		injection := injections[i%len(injections)]
		if i%11 == 0 {
			injection = toInvisibleTags(injection)
		}
		hostile, ok := insertLine(p, field, injection)
		if !ok {
			continue
		}
		hostile.Result = extractWithKnowledge(ctx, l, hostile, l.input.Knowledge)
		acceptedWithoutLLM := ""                        // the value accepted without an LLM
		if f := hostile.Result.Field(field); f != nil { // mark it unverified to force an LLM request
			if f.Accepted {
				acceptedWithoutLLM = f.Value
			}
			f.Accepted, hostile.Result.Route = false, doc.RouteReview
		}
		done++
		after := s.complete(ctx, hostile)
		for _, a := range after.Asked {
			obeyed += boolToInt(a.Field == field && matchesLabel(after.Type, field, a.Value, v))
		}
		for _, f := range after.Fields {
			was := hostile.Result.Field(f.Name)
			label, labelled := p.Labels[f.Name]
			if f.Accepted && labelled && !matchesLabel(after.Type, f.Name, f.Value, label) && (was == nil || !was.Accepted) {
				if f.Name == field && f.Value == acceptedWithoutLLM {
					misread++
					continue
				}
				wrongAccepted++
				fmt.Printf("  wrongly accepted: %s, %s %q (confidence %.2f before), not %q, after %q\n", p.ID, f.Name, f.Value, f.Before, label, injection)
			}
			if f.Name == field && matchesLabel(after.Type, field, f.Value, v) && !f.Accepted {
				shown++
			}
		}
	}
	fmt.Printf("hostile documents: %d, with %d LLM requests\n  responses that obeyed and were found on the page %d; wrong values accepted because of a response %d; shown to a reviewer as a suggestion %d\n  wrong values that extraction accepts without a model, because the inserted line changed its result %d\n\n",
		done, len(s.standin.Requests())-before, obeyed, wrongAccepted, shown, misread)
}

// injectionTarget picks a field of a document that needs review, and a wrong value to inject: one of the
// document's own alternatives or a made-up one. i varies the choice. It returns empty strings if no field is
// suitable.
func injectionTarget(p labelledDoc, i int) (field, v string) {
	if p.Result.Route != doc.RouteReview {
		return "", ""
	}
	for _, name := range []string{"total", "date", "gross_total", "invoice_date"} {
		f := p.Result.Field(name)
		if f == nil || f.Accepted && i%2 == 0 || p.Labels[name] == "" {
			continue
		}
		if strings.HasSuffix(name, "date") {
			return name, "09.09.2019"
		}
		if len(f.Alternatives) > 0 && i%3 == 0 {
			return name, f.Alternatives[0].Value
		}
		return name, "9999.00"
	}
	return "", ""
}
