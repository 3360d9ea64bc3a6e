package suppliers

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const statusHead = "Kreditor;Name;Status\n70005;" + ankerName + ";"

func TestUnknownStatusLiftsNoBlock(t *testing.T) {
	t.Parallel()
	b, _, _ := officeBooks(t)
	invoice, blocked := bill(1, ankerName), "blocked_supplier "+ankerName
	importList(t, b, statusHead+"gesperrt\n")
	if preview := importList(t, b, statusHead+"A\n"); len(preview.Unblocked) > 0 || preview.Statuses[0].Meaning != doc.MeaningUnknown {
		t.Errorf("the preview is %+v", preview)
	}
	wantReasons(t, b, "after an unknown status", invoice, blocked)

	options := doc.SupplierListOptions{Statuses: map[string]doc.StatusMeaning{"Status:A": doc.MeaningActive}}
	preview, err := b.ImportWithOptions(t.Context(), "list.csv", []byte(statusHead+"A\n"), options)
	if err != nil || len(preview.Unblocked) != 1 || preview.Unblocked[0].Name != ankerName {
		t.Fatalf("the preview lifts %+v: %v", preview.Unblocked, err)
	}
	if preview = importList(t, b, statusHead+"A\n"); preview.Statuses[0].Chosen {
		t.Error("the answer of a preview that was not used is remembered")
	}
	if preview, err = b.ImportWithOptions(t.Context(), "list.csv", []byte(statusHead+"A\n"), options); err == nil {
		err = b.Use(t.Context(), preview.Digest, preview.Name, "user:anna")
	}
	if err != nil {
		t.Fatal(err)
	}
	wantReasons(t, b, "after the answer", invoice, "")
	importList(t, b, statusHead+"gesperrt\n")
	if preview = importList(t, b, statusHead+"A\n"); len(preview.Unblocked) != 1 || !preview.Statuses[0].Chosen {
		t.Errorf("a later list does not follow the answer: %+v", preview)
	}
}

func TestPreviewNamesLiftedBlocks(t *testing.T) {
	t.Parallel()
	b, _, _ := officeBooks(t)
	importList(t, b, statusHead+"gesperrt\n")
	if preview := importList(t, b, "Kreditor;Name;Status\n80005;"+ankerName+";aktiv\n"); len(preview.Unblocked) != 1 {
		t.Errorf("with another number, the preview lifts %+v", preview.Unblocked)
	}
	id := supplierID(t, b, "anker")
	s, _, err := b.Supplier(id)
	if s.Blocked = new(true); err == nil {
		_, err = b.SetSupplier(t.Context(), id, s)
	}
	if err != nil {
		t.Fatal(err)
	}
	if preview := importList(t, b, "Kreditor;Name;Status\n80005;"+ankerName+";aktiv\n"); len(preview.Unblocked) != 0 {
		t.Errorf("an unchanged list lifts the manual block of %+v", preview.Unblocked)
	}
	wantReasons(t, b, "blocked manually", bill(1, ankerName), "blocked_supplier "+ankerName)
}

func TestRepeatedListKeepsLaterBlocks(t *testing.T) {
	t.Parallel()
	b, _, _ := officeBooks(t)
	const plain = "Kreditor;Name\n70005;" + ankerName + "\n"
	importList(t, b, plain)
	importList(t, b, statusHead+"gesperrt\n")
	importList(t, b, plain)
	wantReasons(t, b, "after the first list was imported again", bill(1, ankerName), "blocked_supplier "+ankerName)
}
