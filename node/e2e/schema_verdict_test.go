package e2e_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/documents"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// verdictCase is a file, a schema and the codes of the problems and doubts that they must give.
type verdictCase struct {
	file         []byte
	schema, want string
}

// describeVerdict returns the codes and pointers of the problems and the doubts.
func describeVerdict(problems, doubts []doc.ExtractionProblem) string {
	var parts []string
	for _, p := range problems {
		parts = append(parts, "problem "+p.Code+p.Pointer)
	}
	for _, d := range doubts {
		parts = append(parts, "doubt "+d.Code+d.Pointer)
	}
	return strings.Join(parts, ", ")
}

// runStrictCommand returns the result of "recto extract --strict" for c, and whether the command has failed.
func (s schemaSite) runStrictCommand(c verdictCase, flags []string) (out doc.Extraction, failed bool) {
	file, schema := filepath.Join(s.t.TempDir(), "in"), filepath.Join(s.t.TempDir(), "schema.json")
	s.check(errors.Join(os.WriteFile(file, c.file, 0o600), os.WriteFile(schema, []byte(c.schema), 0o600)))
	var stdout, stderr bytes.Buffer
	args := append([]string{"extract", "--strict", "--json", "--schema", schema, file}, flags...)
	code := cli.Run([]cli.Group{{Commands: []cli.Command{documents.Extract}}}, cli.Session{Out: &stdout, Err: &stderr}, args)
	if err := json.Unmarshal(stdout.Bytes(), &out); err != nil || code != cli.ExitOK && code != 3 {
		s.t.Fatalf("exit code %d, %v: %s", code, err, &stderr)
	}
	return out, code != cli.ExitOK
}

// strictStatus returns the HTTP status of the API call for c with the given boolean parameter.
func (s schemaSite) strictStatus(c verdictCase, parameter string) int {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	s.check(errors.Join(form.WriteField("schema", c.schema), form.WriteField("file", string(c.file)), form.Close()))
	req, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, s.url+"/api/v1/extract?"+parameter+"=true", &body)
	s.check(err)
	req.Header.Set("Authorization", "Bearer "+s.key)
	req.Header.Set("Content-Type", form.FormDataContentType())
	res, err := http.DefaultClient.Do(req)
	s.check(err)
	s.check(res.Body.Close())
	return res.StatusCode
}

// expectOneVerdict sends c to the command, to the API call and, as for volume, to a new type with the given name.
func (s schemaSite) expectOneVerdict(name string, c verdictCase, flags ...string) {
	t, ctx := s.t, s.t.Context()
	command, failed := s.runStrictCommand(c, flags)
	call, err := s.ExtractStrict(ctx, bytes.NewReader(c.file), int64(len(c.file)), []byte(c.schema))
	if isDoubtful := c.want != ""; failed != isDoubtful || errors.Is(err, client.ErrDoubtful) != isDoubtful || !isDoubtful && err != nil {
		t.Errorf("%s: the command has failed: %t, and the call returns %v", name, failed, err)
	}
	if status := s.strictStatus(c, "strict"); status != map[bool]int{true: http.StatusOK, false: http.StatusUnprocessableEntity}[c.want == ""] {
		t.Errorf("%s: the call has the status %d", name, status)
	}
	wantsFailure := c.want != "" || len(call.Unchecked) > 0
	if status := s.strictStatus(c, "fail_unchecked"); (status == http.StatusUnprocessableEntity) != wantsFailure {
		t.Errorf("%s: with fail_unchecked, the call has the status %d", name, status)
	}
	s.importSchema(name+"/schema", c.schema)
	_, err = s.SetReviewMode(ctx, name, doc.ReviewNever)
	s.check(err)
	receipt, err := s.Submit(ctx, name, bytes.NewReader(c.file), int64(len(c.file)), client.SubmitOptions{Type: name, Split: doc.SplitNever})
	s.check(err)
	stored, err := s.Wait(ctx, receipt.ID, nil)
	s.check(err)
	file, err := s.Export(ctx, doc.Export{Format: doc.ExportLines, Query: doc.Query{Type: name}})
	s.check(err)
	line, err := io.ReadAll(file)
	s.check(errors.Join(err, file.Close()))
	var exported struct {
		Problems []doc.ExtractionProblem `json:"data_problems"`
		Doubts   []doc.ExtractionProblem `json:"data_doubts"`
	}
	s.check(json.Unmarshal(line, &exported))
	for route, got := range map[string]string{
		"command": describeVerdict(command.Problems, command.Doubts), "call": describeVerdict(call.Problems, call.Doubts),
		"stored document": describeVerdict(stored.DataProblems, stored.DataDoubts), "export": describeVerdict(exported.Problems, exported.Doubts),
	} {
		if got != c.want {
			t.Errorf("%s, %s: got %q, want %q", name, route, got, c.want)
		}
	}
	var data bytes.Buffer
	if s.check(json.Compact(&data, command.Data)); data.String() != string(call.Data) || call.Complete && data.String() != string(stored.Data) {
		t.Errorf("%s: the command gives %s, the call %s, and the stored document %s", name, &data, call.Data, stored.Data)
	}
	for pointer, status := range stored.DataStatuses {
		if call.Complete && (status != call.Values[pointer].Status || status != command.Values[pointer].Status) {
			t.Errorf("%s: %s is %s when stored, %s in the call, and %s in the command", name, pointer, status, call.Values[pointer].Status, command.Values[pointer].Status)
		}
	}
}

func TestVerdictIsTheSameOnEveryRoute(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const invoiceSchema = `{"title":"Invoice","properties":{"invoiceNumber":{"type":"string"},"total":{"type":"number"}}}`
	bill := func(heading, number, net, tax, total, note string) string {
		return "BT /F 17 Tf 70 810 Td (" + heading + ") Tj ET\n" + typed("Marrowgate Fixings Ltd", "12 Forge Lane, Leeds LS1 4AP", "",
			heading+" number: "+number, heading+" date: 14 October 2026", "", "Subtotal: "+net+" GBP", "VAT 20%: "+tax+" GBP", "Total: "+total+" GBP", "", note)
	}
	plain := bill("Invoice", "MF-2041", "400.00", "80.00", "480.00", "")
	s := startSchemaSite(t, nil)
	for name, c := range map[string]struct {
		pages []string
		want  string
	}{
		"plain":       {[]string{plain}, ""},
		"cancelled":   {[]string{bill("Invoice", "MF-2042", "400.00", "80.00", "480.00", "This invoice has been cancelled.")}, "doubt cancelled"},
		"credit":      {[]string{bill("Credit note", "MF-2043", "400.00", "80.00", "480.00", "")}, "doubt not_payable"},
		"failed_sum":  {[]string{bill("Invoice", "MF-2044", "400.00", "80.00", "840.00", "")}, "doubt disputed/total"},
		"two_in_file": {[]string{plain, bill("Invoice", "MF-2045", "900.00", "180.00", "1,080.00", "")}, "problem several_documents"},
	} {
		s.expectOneVerdict(name, verdictCase{batchPDF(c.pages...), invoiceSchema, c.want})
	}

	const ledgerSchema = `{"properties":{"deposit":{"type":"number"},"rows":{"items":{"properties":{"item":{"type":"string"},"debit":{"type":"number"}}}}}}`
	server := httptest.NewServer(llmtest.New(llmtest.Config{Respond: func(prompt string) string {
		if !strings.Contains(prompt, "Harbour dues") { // the command's connection test
			return `{"fields": {"gross_total": 1487.50}, "passages": []}`
		}
		return `{"fields": {"deposit": 2350, "rows": [{"item": "Harbour dues", "debit": 6631.59}, {"item": "Crew wages", "debit": 8438.2}]}, "passages": []}`
	}}))
	t.Cleanup(server.Close)
	_, err := s.SetLLMSettings(t.Context(), secondReaderSettings(server.URL, false))
	s.check(err)
	ledger := "The tenant pays 1450.00 as security.\n\nPosting         Charged\nHarbour dues    6631.59\nFuel            7878.20\nCrew wages      8438.20\n"
	flags := fmt.Sprintf("--llm compatible --llm-endpoint %s/v1 --llm-model gpt-4o --llm-prices 2.50/10 --llm-send unredacted", server.URL)
	s.expectOneVerdict("ledger", verdictCase{[]byte(ledger), ledgerSchema, "doubt failed_check/rows, doubt not_on_page/deposit"}, strings.Fields(flags)...)
}
