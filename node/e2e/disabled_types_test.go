package e2e_test

import (
	"bytes"
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

func TestDisabledType_PartsWait(t *testing.T) {
	t.Parallel()
	s := startScopedSite(t)
	submit := func(typeName string, pages ...string) doc.Record {
		file := batchPDF(pages...)
		receipt, err := s.member.Submit(t.Context(), "post.pdf", bytes.NewReader(file), int64(len(file)), client.SubmitOptions{Type: typeName})
		s.must(nil, err)
		return s.settled(receipt.ID)
	}
	split := func(r doc.Record) []doc.ID {
		s.send(s.admin, "POST", documentPath(r.ID)+"/split", `{"documents":[{"pages":[1]},{"pages":[2]}]}`, http.StatusOK)
		s.site.Until("the file is split", func(context.Context) bool { return len(s.settled(r.ID).Children) == 2 })
		return s.settled(r.ID).Children
	}
	requested, earlier := submit("invoice", glazierInvoice(1), secrecyAgreement()), submit("invoice", glazierInvoice(2))
	s.must(nil, s.member.SetTypeEnabled(t.Context(), "invoice", false))
	proposed := submit("contract", secrecyAgreement(), glazierInvoice(3))
	s.wantBoundary(proposed, "invoice")

	waiting := map[string]doc.ID{"inherited": split(requested)[0], "proposed": split(proposed)[1]}
	for name, id := range waiting {
		if r := s.settled(id); r.State != doc.StateReview || r.Kind() != "generic" || !r.Result.HasWarning(doc.WarnTypeDisabled) {
			t.Errorf("the part with the %s type is %s as %s, with the warnings %v", name, r.State, r.Kind(), r.Result.Warnings)
		}
	}
	s.send(s.admin, "POST", documentPath(earlier.ID)+"/retry", `{}`, http.StatusAccepted)
	if r := s.settled(earlier.ID); r.Kind() != "invoice" || r.Revision == earlier.Revision {
		t.Errorf("the reprocessed invoice is %s at revision %d", r.Kind(), r.Revision)
	}
	s.must(nil, s.member.SetTypeEnabled(t.Context(), "invoice", true))
	for _, id := range waiting {
		s.site.Until("the part is an invoice", func(context.Context) bool { return s.settled(id).Kind() == "invoice" })
	}
}

func TestDisabledType_IsRefusedWhileAnInputNamesIt(t *testing.T) {
	t.Parallel()
	p := startedProcess(t)
	p.command("", "connect", "folders", "add", "post", t.TempDir(), "--type", "invoice")
	p.command("", "connect", "filing", "add", "dms", t.TempDir(), "--type", "invoice")
	status, body, err := p.call(http.MethodPost, "/api/v1/types/invoice/disable", nil)
	if err != nil || status != http.StatusConflict || !strings.Contains(string(body), "refused: folders post.") {
		t.Errorf("status %d: %s (%v)", status, body, err)
	}
	p.command("", "connect", "folders", "rm", "post")
	p.command("", "types", "disable", "invoice")
}
