package ui

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
)

// templateSet holds the templates and messages of one language. Each page needs its own copy of the layout and all
// partials, a few hundred kilobytes, so pages are parsed on first use.
type templateSet struct {
	base         *template.Template // never executed, so that it can be cloned
	words        messages
	sentences    messageTranslator
	helpTopics   map[string]string
	sectionFiles map[string]fs.FS // file systems of the sections' pages, by page name

	mu    sync.Mutex
	pages map[string]*template.Template
}

// newTemplateSet loads the messages of a language and parses the layout and partials.
func newTemplateSet(language, version string, sections []Section) (*templateSet, error) {
	others := map[string]fs.FS{}
	for _, s := range sections {
		for _, page := range s.pageNames() {
			others[page] = s.Files
		}
	}
	words, err := loadMessages(language, sections...)
	if err != nil {
		return nil, err
	}
	funcs := functions(words)
	translator := words.newTranslator()
	funcs["said"] = translator.localise
	funcs["remedy"] = findRemedy
	funcs["sections"] = func() []Section { return sections }
	funcs["language"] = func() string { return language }
	funcs["asset"] = func(name string) string { return path.Join("/static", version, name) }
	funcs["help"] = func(string) string { return ManualIndex } // replaced for each page
	funcs["modules"] = reviewScripts
	base, err := template.New("").Funcs(funcs).ParseFS(files, "templates/layout.html", "templates/parts/*.html")
	if err != nil {
		return nil, fmt.Errorf("parse the layout: %w", err)
	}
	return &templateSet{base: base, words: words, sentences: translator, sectionFiles: others, helpTopics: HelpTopics(sections), pages: map[string]*template.Template{}}, nil
}

// pageTemplate returns the template of the named page, parsing it on first use.
func (p *templateSet) pageTemplate(name string) (*template.Template, error) {
	from, file := fs.FS(files), "templates/"+name+".html"
	if other, ok := p.sectionFiles[name]; ok {
		from, file = other, name+".html"
	} else if !slices.Contains(pages, name) && !slices.Contains(panelTemplates, name) {
		return nil, fmt.Errorf("render %q: there is no such page", name)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if t, ok := p.pages[name]; ok {
		return t, nil
	}
	t, err := p.base.Clone()
	if err == nil {
		t.Funcs(template.FuncMap{"help": func(urlPath string) string { return helpLink(p.helpTopics, name, urlPath) }})
		t.Funcs(template.FuncMap{"panel": p.renderPanel})
		if _, ok := p.sectionFiles[name]; ok { // a section's template may fill the blocks of the standard panel
			t, err = t.ParseFS(files, "templates/"+PanelNamed+"*.html")
		}
	}
	if err == nil {
		parts, _ := fs.Glob(from, strings.TrimSuffix(file, "html")+"*.html") // a long page may span several files
		t, err = t.ParseFS(from, append(parts, file)...)
	}
	if err != nil {
		return nil, fmt.Errorf("parse page %s: %w", name, err)
	}
	p.pages[name] = t
	return t, nil
}

// reviewScripts lists the JavaScript modules of the review screen. The page preloads them, because they are small
// and import each other in sequence, while page images are slow to load.
func reviewScripts() ([]string, error) {
	var out []string
	for _, pattern := range []string{"static/js/*.js", "static/js/review/*.js"} {
		names, err := fs.Glob(files, pattern)
		if err != nil {
			return nil, fmt.Errorf("list the scripts: %w", err)
		}
		for _, name := range names {
			if path.Base(name) != "theme.js" { // runs before all other scripts
				out = append(out, strings.TrimPrefix(name, "static/"))
			}
		}
	}
	return out, nil
}
