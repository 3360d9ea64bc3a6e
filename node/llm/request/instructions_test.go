package request_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/request"
)

func TestTypeInstructionsGoWithEveryRequestForValues(t *testing.T) {
	t.Parallel()
	const text = "Ask anna@example.com.\nUse the delivery address."
	const sent = prompt.InstructionsHeading + "\n" + text + "\n"
	words := reading([]string{"Delivery note", "Address: 9 Pier Road"})
	build := func(instructions string, allow doc.DisclosureLevel, asksKind bool) string {
		docType, m := typeOf(t, `"address":{"type":"string"}`), &model{}
		docType.Instructions = instructions
		in := input(docType, words, allow)
		if asksKind {
			in.Fields, in.Kinds = nil, []doc.Type{docType}
		}
		if _, err := request.Read(t.Context(), in, m.send); err != nil || len(m.requests) != 1 {
			t.Fatalf("%s: got %d requests and the error %v", allow, len(m.requests), err)
		}
		return m.requests[0].User
	}
	for _, allow := range []doc.DisclosureLevel{doc.CloudText, doc.CloudMasked, doc.CloudPage} {
		plain := build("", allow, false)
		before, after, isSent := strings.Cut(build(text, allow, false), sent)
		if !isSent || before+after != plain || strings.Contains(before, prompt.DocumentHeading) {
			t.Errorf("%s: the instructions are not the only addition before the document:\n%s", allow, before+after)
		}
		if build(" \n", allow, false) != plain {
			t.Errorf("%s: blank instructions change the request", allow)
		}
	}
	if build(text, doc.CloudPage, true) != build("", doc.CloudPage, true) {
		t.Error("a request for the kind alone has the instructions")
	}
}
