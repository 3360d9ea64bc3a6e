package migrate

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
)

var heldType = doc.Type{Name: "ticket", Fields: []doc.FieldSpec{{Name: "weight", Required: true}, {Name: "place"}}}

func TestHolds_OfEarlierReleases(t *testing.T) {
	t.Parallel()
	damaged := doc.NewWarning(doc.WarnPDFDamaged).Text
	for stored, want := range map[string][]doc.ReasonCode{
		`"route":"local","warnings":["` + damaged + `"]`:                 nil,
		`"route":"review","warnings":["` + damaged + `"]`:                {doc.ReasonWarning},
		`"route":"review","flags":[{"code":"cancelled","value":"VOID"}]`: {doc.ReasonCancelled},
		`"route":"review","split":{"proposed":[{"page":2}]}`:             {doc.ReasonPossibleSplit},
		`"route":"review"`: {doc.ReasonApprovalRequired},
		`"route":"review","fields":[{"name":"weight","accepted":false}]`:         {doc.ReasonUnverifiedField},
		`"route":"llm-cloud","warnings":["3 words of hidden text were ignored"]`: nil,
	} {
		old := decode(t, `{"result":{"type":"ticket","fields":[{"name":"weight","accepted":true}],`+stored+`}}`)
		result := *old.Result
		upgraded := result
		upgraded.DeriveRoute(heldType, nil, result.Route)
		for _, r := range []doc.Result{result, upgraded, *nextRevision(t, old).Result} {
			var got []doc.ReasonCode
			for _, reason := range (doc.Record{Result: &r}).ExtractionReasons(heldType) {
				got = append(got, reason.Code)
			}
			if !slices.Equal(got, want) || r.Route != result.Route || !slices.Equal(r.Flags, result.Flags) {
				t.Errorf("%s: route %s, flags %v, reasons %v; want %v", stored, r.Route, r.Flags, got, want)
			}
		}
	}
}

func TestInferredHolds_DoNotReopenAnApprovedInvoice(t *testing.T) {
	t.Parallel()
	old := decode(t, `{"state":"done","review":{"type":"invoice","confirmed":["iban"],"approved":{"due_total":"5.00"}},
		"result":{"type":"invoice","route":"review","fields":[{"name":"due_total","value":"5.00","passed":true}],"warnings":["paid?"],
		"warning_details":[{"code":"`+string(doc.WarnPaymentUnconfirmed)+`","params":{"field":"due_total"},"text":"paid?"}]}}`)
	for _, r := range []doc.Record{old, nextRevision(t, old)} {
		if len(r.Result.Holds) != 1 || r.Result.Holds[0].ClearedBy != doc.ClearedByApproval || payment.IsSettlementOpen(r.Result) {
			t.Errorf("revision %d has the holds %+v", r.Revision, r.Result.Holds)
		}
		if verified := VerifiedValues(doc.Type{}, r); len(verified) > 0 {
			t.Errorf("an inferred hold has verified %v", verified)
		}
	}
}

func TestInferredHolds_AddNoFlags(t *testing.T) {
	t.Parallel()
	r := nextRevision(t, decode(t, `{"result":{"type":"invoice","route":"review",
		"warnings":["Oak is blocked in the supplier list: check whether this invoice may be paid"]}}`))
	if len(r.Result.Holds) != 1 || len(r.Result.Flags) > 0 {
		t.Errorf("holds %+v, flags %+v", r.Result.Holds, r.Result.Flags)
	}
}

func TestInferredBasis_LastsUntilTheNextInstruction(t *testing.T) {
	t.Parallel()
	r := nextRevision(t, decode(t, `{"state":"done","result":{"type":"invoice","route":"local","holds":[],"payment":{"method":"transfer"}}}`))
	if r.Result.Payment.MethodBasis != doc.MethodAssumed || !PredatesPaymentChecks(r.Result) {
		t.Errorf("got %+v, %+v", r.Result.Payment, r.Result.Inferred)
	}
	payment.Update(&r)
	if r = nextRevision(t, r); PredatesPaymentChecks(r.Result) || r.Stored != nil {
		t.Errorf("the new instruction is still upgraded: %+v", r.Result.Inferred)
	}
}
