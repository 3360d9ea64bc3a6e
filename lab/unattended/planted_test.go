package unattended

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
)

const (
	storeBucket   = "store"
	hiddenAccount = "GB82WEST12345698765432"
	noteType      = `{"name": "note", "title": "Sick note", "fields": [
		{"name": "note_number", "type": "identifier", "required": true},
		{"name": "patient", "type": "text", "required": true},
		{"name": "paid", "type": "money", "required": true},
		{"name": "results", "type": "table", "columns": [
			{"name": "test", "type": "text"}, {"name": "finding", "type": "text"}, {"name": "value", "type": "number"}]}]}`
)

// noteWords are the words by which the sick notes of two people differ.
type noteWords struct{ field, label, fixed, cell, letterhead string }

// plantedSite is a cluster that has learned from hidden documents.
type plantedSite struct {
	*site
	words           noteWords
	planted         map[string]string // by where it is printed
	hidden, visible []doc.ID
}

// TestPlantedWords checks that what Recto learns from a document stays within that document's access scope, and goes
// with its erasure. RECTO_SEED selects the words and the nodes, and RECTO_BIN the binary.
func TestPlantedWords(t *testing.T) {
	s := startPlantedSite(t)
	s.teach()
	user, device := s.addLimitedUser(), s.addKey("station")
	other := noteWords{"Wrenfield", "Allowance", "Sprained", "Albumin", "Ashgrove"}
	short := other
	short.fixed = ""
	s.visible = []doc.ID{
		s.deliver(user, "note", printNote(50, other)), s.deliver(user, "note", printNote(51, short)),
		s.deliver(user, "invoice", printInvoice(10, "GB33BUKB20201555555555")), s.deliver(user, "invoice", printInvoice(11, "")),
	}
	s.checkPermittedCallers(printNote(52, other))

	spare := s.deliver(user, "note", printNote(53, other))
	s.expectAbsent("an extraction for a device", s.extract(device, printNote(52, other)))
	s.expectAbsent("an extraction for a device of the type", s.extract(s.addKey("station", "--types", "note"), printNote(52, other)))
	for _, c := range []*caller{device, s.addKey("auditor", "--types", "contract"), user} {
		s.callEveryRoute(c, spare)
	}
	answer := s.expectOK(user, http.MethodPost, "/api/v1/documents/"+string(s.visible[3])+"/bank-account", `{"answer":"once"}`)
	s.expectAbsent("the answer about a missing account", answer)
	s.checkDatabaseReader()

	admin := s.addKey("admin")
	for _, path := range []string{"documents?q=", "export?format=csv&q=", "export?format=csv&vendor=", "audit/entries?about="} {
		s.expectOK(admin, http.MethodGet, "/api/v1/"+path+s.words.fixed, "")
	}
	for name, found := range s.searchStores() {
		if len(found) == 0 {
			t.Errorf("before the erasure, the search finds no word in %s", name)
		}
	}
	for _, id := range s.hidden {
		s.admin("erase", "--keep-related", string(id))
	}
	s.checkErased(admin)
}

// startPlantedSite starts three nodes that store their files in MinIO, and copy their documents to PostgreSQL.
func startPlantedSite(t *testing.T) *plantedSite {
	testenv.Slow(t)
	s := &plantedSite{site: &site{t: t, random: testenv.Rand(t, 1, 1), minio: buckettest.NewServer(t)}}
	s.binary = testenv.Program(t, cmp.Or(os.Getenv("RECTO_BIN"), "../../bin/recto"))
	word := func() string {
		letters := []byte{'Z'}
		for range 5 {
			letters = append(letters, "aeiou"[s.random.IntN(5)], "bdkmnrvx"[s.random.IntN(8)])
		}
		return string(letters)
	}
	s.words = noteWords{word(), word(), word(), word(), word()}
	s.planted = map[string]string{
		"field": s.words.field, "label": s.words.label, "fixed text": s.words.fixed, "table cell": s.words.cell,
		"letterhead": s.words.letterhead, "account": hiddenAccount,
	}
	s.minio.CreateBucket(storeBucket, "")
	s.env = []string{
		"RECTO_BLOB_KIND=s3", "RECTO_BLOB_S3_ENDPOINT=" + s.minio.Addr, "RECTO_BLOB_S3_BUCKET=" + storeBucket,
		"RECTO_BLOB_S3_ACCESS_KEY=" + buckettest.User, "RECTO_BLOB_S3_SECRET_KEY=" + buckettest.Secret,
		"RECTO_BLOB_S3_PLAIN_HTTP=true",
	}
	s.growTo(3)
	var err error
	s.postgres, err = postgrestest.New(t)
	must(t, err)
	t.Cleanup(func() { must(t, s.postgres.Remove()) })
	s.database = s.postgres.CreateDatabase(t)
	s.postgres.Exec(t, s.database, "CREATE ROLE recto_reader")
	file := filepath.Join(t.TempDir(), "note.json")
	must(t, os.WriteFile(file, []byte(noteType), 0o600))
	s.admin("types add", file)
	s.admin("connect postgres set", s.postgres.DSN(s.database))
	return s
}

// teach approves the hidden documents, and trains a model on them.
func (s *plantedSite) teach() {
	admin := s.addKey("admin")
	approve := func(docType string, content []byte, fields string) {
		id := s.deliver(admin, docType, content)
		s.expectOK(admin, http.MethodPost, "/api/v1/documents/"+string(id)+"/review", `{"approve":true,"fields":{`+fields+`}}`)
		s.hidden = append(s.hidden, id)
	}
	for n := 11; n <= 16; n++ {
		words := s.words
		words.letterhead += []string{" North", " South", " West"}[n%3] // training needs several issuers
		approve("note", printNote(n, words), fmt.Sprintf(`"paid":"41%d.50"`, n))
	}
	for n := range 2 {
		approve("invoice", printInvoice(n, hiddenAccount), "")
	}
	s.expectOK(admin, http.MethodPost, "/api/v1/types/note/train", "")
	s.await("a model is trained", func() error {
		var list doc.ModelList
		if err := s.anyNode().get("/types/note/models", &list); err != nil || len(list.Models) > 1 {
			return err
		}
		if list.Training.Error != "" {
			s.t.Error(list.Training.Error)
			return nil
		}
		return fmt.Errorf("the training is %+v", list.Training)
	})
}

// deliver uploads a document, and waits until it is processed.
func (s *plantedSite) deliver(c *caller, docType string, content []byte) doc.ID {
	var r doc.Record
	response := s.expectOK(c, http.MethodPut, "/api/v1/documents/scan.pdf?wait=3m&type="+docType, string(content))
	must(s.t, json.Unmarshal(response, &r))
	if c.isUser {
		s.expectAbsent("the response to an upload", response)
	}
	return r.ID
}

// checkPermittedCallers checks that the words were learned, and are shown to a caller who may read their documents.
func (s *plantedSite) checkPermittedCallers(note []byte) {
	c := s.addKey("reviewer", "--types", "note,invoice")
	for path, want := range map[string]string{
		"/api/v1/documents/" + string(s.visible[0]): "fixed text", "/review/" + string(s.visible[0]): "fixed text",
		"/api/v1/documents/" + string(s.visible[3]): "account", "/review/" + string(s.visible[2]): "account",
		"/api/v1/types/note/models": "label",
	} {
		if response := s.expectOK(c, http.MethodGet, path, ""); !strings.Contains(s.findWords(response), want) {
			s.t.Errorf("%s does not show the %s to a permitted caller: %.6000s", path, want, response)
		}
	}
	if response := s.extract(c, note); !strings.Contains(s.findWords(response), "fixed text") {
		s.t.Errorf("an extraction does not show the former text to a permitted caller: %s", response)
	}
}

// checkDatabaseReader checks that a reader of the database sees the notes only with the grant on their type.
func (s *plantedSite) checkDatabaseReader() {
	s.await("the notes are copied", func() error {
		rows, err := s.postgres.TryQuery(s.t.Context(), s.database, "SELECT results::text FROM recto_types.note")
		if err == nil && !strings.Contains(rows, s.words.cell) {
			return fmt.Errorf("the rows are %s", rows)
		}
		return err
	})
	notes := strings.ReplaceAll(string(s.dumpDatabase("recto_reader")), hiddenAccount, "") // every reader sees invoices
	s.expectAbsent("the database for a reader", []byte(notes))
	s.postgres.Exec(s.t, s.database, "GRANT SELECT ON recto_types.note TO recto_reader")
	if !strings.Contains(s.findWords(s.dumpDatabase("recto_reader")), "table cell") {
		s.t.Error("a reader with the grant sees no notes")
	}
}

// checkErased checks that the words are in no response to an admin, and in no store.
func (s *plantedSite) checkErased(admin *caller) {
	paths := []string{"/api/v1/export?format=jsonl", "/api/v1/export?format=xlsx&type=note", "/audit.csv"}
	for _, id := range s.visible {
		paths = append(paths, "/api/v1/documents/"+string(id)+"/revisions", "/documents/"+string(id))
	}
	paths = append(paths, "/api/v1/types/note/models")
	remaining := 0
	const snapshotInterval = 3 * time.Minute // the longest wait until a broker compacts its replication log
	s.awaitWithin(snapshotInterval+30*time.Second, 5*time.Second, "the words are gone", func() error {
		var left []string
		for _, path := range paths {
			if found := s.findWords(s.expectOK(admin, http.MethodGet, path, "")); found != "" {
				left = append(left, path+": "+found)
			}
		}
		for _, found := range s.searchStores() {
			left = append(left, found...)
		}
		if len(left) == 0 {
			return nil
		}
		err := fmt.Errorf("they are in\n%s", strings.Join(left, "\n"))
		if s.t.Failed() { // waiting could not change the outcome
			s.t.Fatal(err)
		}
		if len(left) != remaining {
			remaining = len(left)
			s.log(err.Error())
		}
		return err
	})
}

func printNote(n int, w noteWords) []byte {
	remark := ""
	if w.fixed != "" {
		remark = w.fixed + " condition"
	}
	return printPDF(w.letterhead+" Surgery", "", "Sick note", "", fmt.Sprint("Note number:|SN-41", n), "Patient:|Ann "+w.field,
		remark, "The patient is unfit for work for the period stated.", fmt.Sprintf("%s|41%d.50", w.label, n), "", "",
		"Test|Finding|Value", w.cell+"|reactive|4.20", "Ferritin|normal|88.00", "Glucose|raised|7.90", "", "",
		"Hand this note to your employer without delay.", "Keep a copy for your own records.")
}

func printInvoice(n int, account string) []byte {
	if account != "" {
		account = "IBAN: " + account
	}
	return printPDF("Quillon Forensics Ltd", "31 Lantern Walk, Leeds LS2 4AB", "VAT no. GB123456782", "", "||INVOICE", "",
		fmt.Sprint("Bill to:||Invoice number:|QF-", 5000+n), fmt.Sprintf("Harrowgate Clinic Ltd||Invoice date:|%d December 2026", n+1),
		"", "", "Description|Qty|Unit price|Amount", "Investigation|1|6100.00|6100.00", "",
		"||Subtotal|6100.00", "||VAT 20%|1220.00", "||Total GBP|7320.00", "", "", account)
}

// printPDF returns a page of lines in which "|" starts the next column.
func printPDF(lines ...string) []byte {
	var text, table strings.Builder
	for i, line := range lines {
		for k, cell := range strings.Split(line, "|") {
			fmt.Fprintf(&text, "BT /F 10 Tf %d %d Td (%s) Tj ET\n", 50+135*k, 790-20*i, cell)
		}
	}
	out := []byte("%PDF-1.4\n")
	for i, object := range []string{
		"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Count 1/Kids[3 0 R]>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R" +
			"/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>>",
		fmt.Sprintf("<</Length %d>>stream\n%s\nendstream", text.Len(), &text),
	} {
		fmt.Fprintf(&table, "%010d 00000 n \n", len(out))
		out = fmt.Appendf(out, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	const end = "xref\n0 5\n0000000000 65535 f \n%strailer<</Size 5/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n"
	return fmt.Appendf(out, end, &table, len(out))
}
