package filing

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// HeldDocuments lists the documents whose files are newer than what Recto holds, as after a restore.
type HeldDocuments struct {
	Documents []HeldDocument `json:"documents"`
	// More reports that further documents are listed once these are decided.
	More bool `json:"more,omitempty"`
}

// HeldDocument is a document whose files await a decision.
type HeldDocument struct {
	ID doc.ID `json:"id"`
	// Missing reports that Recto lacks the document.
	Missing bool `json:"missing,omitempty"`
	// File is the path under which the document is filed. It is empty if the files were withdrawn, or if the destination
	// cannot be read.
	File string `json:"file,omitempty"`
	// Change is what happened after the backup: received, corrected, withdrawn or erased. It is empty if the destination
	// cannot be read.
	Change string `json:"change,omitempty"`
	// Fields names the fields whose values differ between Recto and the files.
	Fields []string `json:"fields,omitempty"`
}

const changeErased = "erased"

// describe sets what the entry shows about a held document. r is zero if Recto lacks the document.
func (h *HeldDocument) describe(e entry, r doc.Record) {
	switch {
	case e.isErased():
		h.Change = changeErased
		return
	case !e.IsFiled && len(e.files()) == 0:
		h.Change = "withdrawn"
		return
	case h.Missing:
		h.Change = "received"
	default:
		h.Change = "corrected"
	}
	if h.File = cmp.Or(e.NewStem, e.Stem) + e.Extension; r.Result != nil && e.Fields != nil {
		h.Fields = differingFields(fieldDigests(r), e.Fields)
	}
}

// HeldDecision decides about held documents.
type HeldDecision struct {
	// Keep is recto, to make the files match Recto, or files, to leave them.
	Keep      string   `json:"keep"`
	Documents []doc.ID `json:"documents,omitempty"`
	All       bool     `json:"all,omitempty"`
}

// decisions are the choices that the leader has yet to carry out.
type decisions struct {
	Adoption string            `json:"adoption,omitempty"` // see progress
	Choices  map[doc.ID]choice `json:"choices,omitempty"`
	Rest     choice            `json:"rest,omitempty"` // for the held documents that are not listed
}

func decisionsOf(state setting.Store, name string) setting.Setting[decisions] {
	return setting.New[decisions](state, connect.FilingKind+"-decisions", name)
}

// heldCause returns the problem of a filing that has held documents.
func heldCause(name string, p progress) error {
	const shown = 10
	var ids []string
	for _, id := range p.Held[:min(len(p.Held), shown)] {
		ids = append(ids, string(id))
	}
	count := strconv.Itoa(len(p.Held))
	if len(p.Held) > shown {
		ids = append(ids, "…")
	}
	if p.HasMoreHeld {
		count += "+"
	}
	return doc.NewCause("files_newer", "the files of these documents are newer than the restored backup, and stay unchanged: %[1]s (documents affected: %[2]s)",
		"repeat the lost changes, or decide on the filing's page or with recto connect filing held %[3]s", strings.Join(ids, ", "), count, name)
}

// undecided returns the held documents of a filing for which no decision is waiting.
func undecided(ctx context.Context, site connect.Site, system connect.SystemState[Filing]) (held HeldDocuments) {
	p := decodeProgress(system.State)
	waiting, _ := decisionsOf(site.State, system.Name).Lookup()
	if waiting.Adoption != p.Adoption {
		waiting = decisions{}
	}
	held = HeldDocuments{Documents: []HeldDocument{}, More: p.HasMoreHeld && waiting.Rest == "" && p.Choice == ""}
	for _, id := range p.Held {
		if waiting.Choices[id] == "" {
			_, err := site.Document(ctx, id)
			held.Documents = append(held.Documents, HeldDocument{ID: id, Missing: doc.CodeOf(err) == doc.NotFound})
		}
	}
	return held
}

// addFiles sets the files and changes of held documents, as far as the destination responds.
func addFiles(ctx context.Context, site connect.Site, system connect.SystemState[Filing], held []HeldDocument) {
	d, err := system.Setting.destination(ownerName(site, system.Name))
	if err != nil || len(held) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, noteTimeout)
	defer cancel()
	_ = d.use(ctx, func(l ledger) error { // the status reports an outage
		for i := range held {
			v := visit{ledger: l, work: l.work(held[i].ID, 0), record: doc.Record{Arrival: doc.Arrival{ID: held[i].ID}}}
			if err := cmp.Or(ctx.Err(), v.load(ctx)); err != nil {
				return err
			}
			r, _ := site.Document(ctx, held[i].ID) // it may be missing
			held[i].describe(v.entry, r)
		}
		return nil
	})
}

// saveDecision stores a decision for the leader. Errors: Invalid; NotFound if a document is not held; Conflict if it was
// erased after the backup, and would be filed again.
func saveDecision(ctx context.Context, site connect.Site, name string, d HeldDecision) error {
	system, err := connect.StoredSystem[Filing](site.State, connect.FilingKind, name)
	if err != nil {
		return err
	}
	p, chosen := decodeProgress(system.State), choice(d.Keep)
	if chosen != chooseRecto && chosen != chooseFiles || d.All == (len(d.Documents) > 0) {
		return doc.Errorf(doc.Invalid, "the decision is incomplete: keep either recto or files, for either some documents or all")
	}
	var selected []HeldDocument
	for _, id := range d.Documents {
		if selected = append(selected, HeldDocument{ID: id}); !slices.Contains(p.Held, id) {
			return doc.Errorf(doc.NotFound, "the files of document %s await no decision: recto connect filing held %s lists those that do", id, name)
		}
	}
	addFiles(ctx, site, system, selected)
	if i := slices.IndexFunc(selected, func(h HeldDocument) bool { return h.Change == changeErased }); i >= 0 && chosen == chooseRecto {
		return doc.Errorf(doc.Conflict, "document %s is not filed again, because it was erased after the backup: erase it again", selected[i].ID)
	}
	if d.All {
		for _, held := range undecided(ctx, site, system).Documents {
			d.Documents = append(d.Documents, held.ID)
		}
	}
	return decisionsOf(site.State, name).Update(ctx, func(waiting decisions, _ uint64, _ error) (decisions, error) {
		if waiting.Adoption != p.Adoption {
			waiting = decisions{Adoption: p.Adoption}
		}
		if waiting.Choices == nil {
			waiting.Choices = map[doc.ID]choice{}
		}
		for _, id := range d.Documents {
			waiting.Choices[id] = chosen
		}
		if d.All && p.HasMoreHeld {
			waiting.Rest = chosen
		}
		return waiting, nil
	})
}

// decide carries out the decisions that are waiting, for about a second.
func (r *runner) decide(ctx context.Context) error {
	p, stored := &r.progress, decisionsOf(r.site.State, r.task.Name())
	waiting, version, err := stored.Get()
	if err != nil || waiting.Adoption != p.Adoption || len(waiting.Choices) == 0 && waiting.Rest == "" {
		return nil
	}
	slice, cancel := context.WithTimeout(ctx, scanSlice)
	defer cancel()
	for _, id := range slices.Sorted(maps.Keys(waiting.Choices)) {
		if errors.Is(slice.Err(), context.DeadlineExceeded) {
			break
		}
		if slices.Contains(p.Held, id) {
			if err := r.visit(ctx, id, purpose{choice: waiting.Choices[id]}); err != nil {
				return err
			}
		}
		delete(waiting.Choices, id)
	}
	if waiting.Rest != "" && len(waiting.Choices) == 0 {
		p.startScan(true)
		p.Choice, waiting.Rest = waiting.Rest, ""
	}
	if err := r.save(ctx); err != nil {
		return err
	}
	if err := stored.Put(ctx, waiting, version); doc.CodeOf(err) != doc.Conflict { // after a conflict, the next call repeats them
		return err
	}
	return nil
}
