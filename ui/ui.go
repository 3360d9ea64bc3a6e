// Package ui holds the pages people see: templates, style, scripts and texts,
// all embedded, so that they work with no Internet and need no build.
//
// It owns how things look and what the words on the pages are. It declares a
// plain view model for each page and guarantees that pages carry no inline
// script or style (a strict content security policy holds), load nothing from
// another host, and that their forms and links work without scripts. It never
// speaks HTTP, never asks the node for anything, and knows none of its packages.
package ui

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"sync"
)

//go:embed templates static messages
var files embed.FS

// The pages, as Render knows them; each has a view model of the same name.
const (
	PageSetup     = "setup"
	PageLogin     = "login"
	PageOverview  = "overview"
	PageDocuments = "documents"
	PageTypes     = "types"
	PageType      = "type"
	PageStatus    = "status"
	PageInvite    = "invite"
	PageConfirm   = "confirm"
	PageError     = "error"
)

var pages = []string{
	PageSetup, PageLogin, PageOverview, PageDocuments,
	PageTypes, PageType, PageStatus, PageInvite, PageConfirm, PageError,
	PagePeople, PageKeys, PageAccount, PageWelcome, PageSees, PageCloud, PageModelRequests,
	PageTypeEdit, PageMany, PageReports,
	PageQueue, PageReview, PagePanels,
	PageEditPages, PageAudit, PageSuppliers, PageSupplier, PageDatev, PageRetention,
	PageExports, PageExportBatch, PageExportTemplateEdit, PageDownload,
	PageReferenceLists, PageReferenceList,
	PageSettings, PageCompany, PageApproval, PagePayments, PageManual, PageLanguages, PageDeadlines,
}

// UI renders pages in one language. It is safe for concurrent use.
type UI struct {
	static fs.FS
	others map[string]*UI // by language, with this one
	// parsed is made when it is first asked for: a node that nobody looks at has no use for it.
	parsed func() (*templateSet, error)
}

// In gives the pages in a language of Languages, or in English.
func (u *UI) In(language string) *UI {
	if other, ok := u.others[language]; ok {
		return other
	}
	return u.others[Languages[0]]
}

// New gives the pages in each language, with those of sections.
func New(sections ...Section) (*UI, error) {
	static, version, err := openStatic()
	if err != nil {
		return nil, err
	}
	all := map[string]*UI{}
	for _, language := range Languages {
		all[language] = &UI{static: static, others: all, parsed: sync.OnceValues(func() (*templateSet, error) { return newTemplateSet(language, version, sections) })}
	}
	return all[Languages[0]], nil
}

// Render writes a page; data is the view model of the same name. Nothing is
// written when the page cannot be rendered.
func (u *UI) Render(w io.Writer, page string, data any) error {
	p, err := u.parsed()
	if err != nil {
		return err
	}
	t, err := p.pageTemplate(page)
	if err != nil {
		return err
	}
	var out bytes.Buffer
	if err := t.ExecuteTemplate(&out, "layout", data); err != nil {
		return fmt.Errorf("render %s: %w", page, err)
	}
	if _, err := out.WriteTo(w); err != nil {
		return fmt.Errorf("write %s: %w", page, err)
	}
	return nil
}

// Static gives the files that pages load from below /static/. Their first
// folder is a digest of all of them, so that a new version never meets old
// files in a browser's cache.
func (u *UI) Static() fs.FS { return u.static }

// versioned is a file system below one folder that exists in name only.
type versioned struct {
	fs.FS
	version string
}

// Open implements fs.FS.
func (v versioned) Open(name string) (fs.File, error) {
	rest, ok := strings.CutPrefix(name, v.version+"/")
	if !ok {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	return v.FS.Open(rest)
}

func openStatic() (fs.FS, string, error) {
	sub, err := fs.Sub(files, "static")
	if err != nil {
		return nil, "", fmt.Errorf("open static files: %w", err)
	}
	h := sha256.New()
	err = fs.WalkDir(sub, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		raw, err := fs.ReadFile(sub, name)
		if err != nil {
			return err
		}
		fmt.Fprintf(h, "%s %d\n", name, len(raw))
		h.Write(raw)
		return nil
	})
	if err != nil {
		return nil, "", fmt.Errorf("read static files: %w", err)
	}
	version := hex.EncodeToString(h.Sum(nil)[:6])
	return versioned{sub, version}, version, nil
}
