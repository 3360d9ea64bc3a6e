package ui

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

func exampleTypeLayouts(frame Frame) TypeLayouts {
	link := Link{ID: "m994m5m7hd0q96ezyk1nq9ft3n", Name: "permit.pdf"}
	sent := &LayoutDocument{
		Link: link, At: time.Now(), WasSent: true, Differing: []string{"Total"},
		Reasons: []LayoutReason{{Code: "heading_changed", Subjects: []LayoutSubject{{"Total", "2025"}}}},
	}
	return TypeLayouts{
		Frame: frame, Name: "permit", MayDelete: true, MayReprocess: true, MayFreeAreas: true, AlwaysAsk: true,
		List: []TypeLayout{{Link: link, Documents: 1}, {
			Link: link, Documents: 4, Reviewed: 2, Processed: 20, ReadAlone: 15, Audits: 2, AuditsAgreed: 1,
			LastSent: sent, LastFailedAudit: sent, SuspectCount: 3, Suspects: []Link{link},
			ChangingAreas: []LayoutArea{{ID: "a1", Image: NewAreaCrop(doc.ID(link.ID), doc.TextArea{Page: 1, Box: doc.Box{9, 9, 90, 30}}), Requests: 1, Reviews: 2}},
			FreeAreas:     []LayoutArea{{ID: "a2", By: "Anna", At: time.Now()}},
		}},
	}
}

func TestEveryLayoutReasonHasAText(t *testing.T) {
	t.Parallel()
	for _, code := range append([]induction.Reason{
		doc.LayoutReasonAlwaysAsk, doc.LayoutReasonUncertainType, doc.LayoutReasonSplit, doc.LayoutReasonInvalid,
		doc.LayoutReasonConflict, doc.LayoutReasonReprocessed, doc.LayoutReasonFailedAudit,
	}, induction.Reasons...) {
		if DescribeLayoutReason(string(code)) == string(code) {
			t.Errorf("layout_reason.%s has no text", code)
		}
	}
}
