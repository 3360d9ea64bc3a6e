package e2e_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

// Every node refuses to delete a type that is in use, and a later type of the same name inherits nothing.
func TestDeleteType_OnlyIfUnused(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.Start(t, 3)
	s, ctx, schema := &areaSite{T: t, site: site, member: site.Members[0]}, t.Context(), json.RawMessage(seriestest.Simple[1].Schema)
	s.must(s.member.ImportSchema(ctx, areaType, schema))
	expectRefusal := func(want string) {
		t.Helper()
		for _, m := range site.Members {
			if err := m.DeleteType(ctx, areaType); doc.CodeOf(err) != doc.Conflict || !strings.Contains(err.Error(), want) {
				t.Fatalf("deleting the type: %v, want a conflict that names %q", err, want)
			}
		}
	}
	teachers := s.teach()
	_, err := s.member.PutTargets(ctx, areaType, doc.Targets{Review: doc.ReviewNever})
	s.must(err)
	expectRefusal("stored documents (2)")
	_, err = s.member.EraseWithChoice(ctx, teachers[0], doc.KeepRelated)
	s.must(err)
	expectRefusal("stored documents (1)")
	_, err = s.member.EraseWithChoice(ctx, teachers[1], doc.KeepRelated)
	s.must(err)

	s.must(s.member.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: areaType, Years: 10}}}))
	expectRefusal("a retention rule")
	s.must(s.member.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{}}))

	key, _, err := s.member.CreateKey(ctx, "erp", "reader", time.Time{})
	s.must(err)
	s.must(s.member.SetKeyScope(ctx, key.ID, accessscope.Scope{Types: []string{areaType}}))
	expectRefusal("an access scope (key:" + key.ID)
	s.must(s.member.SetKeyScope(ctx, key.ID, accessscope.Scope{Types: []string{"invoice"}}))

	s.must(s.member.Call(ctx, http.MethodPut, "/api/v1/folders/scans", map[string]string{"address": t.TempDir(), "type": areaType}, nil))
	expectRefusal("a connection (folders scans)")
	s.must(s.member.Call(ctx, http.MethodDelete, "/api/v1/folders/scans", nil, nil))

	status, err := s.member.LLMStatus(ctx)
	s.must(err)
	settings := status.Settings
	settings.Caps = append(settings.Caps, doc.SpendingLimit{Per: doc.CapMonth, Micros: 1, Type: areaType})
	settings, err = s.member.SetLLMSettings(ctx, settings)
	s.must(err)
	expectRefusal("language models")
	settings.Caps = settings.Caps[:1]
	_, err = s.member.SetLLMSettings(ctx, settings)
	s.must(err)

	s.must(site.Members[2].DeleteType(ctx, areaType))
	s.must(site.Members[1].ImportSchema(ctx, areaType, schema))
	for _, s.member = range site.Members {
		if layouts, err := s.member.LayoutAreas(ctx, areaType); err != nil || len(layouts) > 0 {
			t.Errorf("the new type has the layouts %+v, error %v", layouts, err)
		}
		s.process(s.next(), doc.StateReview)
	}
}
