// Package manual serves the embedded manual as web pages.
package manual

import (
	"io/fs"
	"path"

	"github.com/recto-edge/recto/docs"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// mediaTypes holds the content types of the files that pages link to, by extension.
var mediaTypes = map[string]string{".png": "image/png", ".csv": "text/csv; charset=utf-8"}

// Routes returns the routes of the manual. URLs mirror the file names, so relative links work unchanged.
func Routes() []api.Route {
	return []api.Route{{Method: "GET", Path: "/manual/*", Perm: auth.Known, Page: true, Summary: "Show a page of the manual", Handle: serve}}
}

// serve responds with the page or file of the manual that the URL names.
func serve(r *api.Request) error {
	name := r.RawParam("*")
	if name == "" {
		return r.Redirect(ui.ManualIndex)
	}
	source, err := fs.ReadFile(docs.Files, name)
	if err != nil {
		return &doc.Error{Code: doc.NotFound, Message: "there is nothing at this address", Err: err}
	}
	if media, ok := mediaTypes[path.Ext(name)]; ok {
		return r.Send(media, source)
	}
	view, err := render(name, source)
	if err != nil {
		return err
	}
	view.Frame = r.Frame("manual")
	return r.Render(ui.PageManual, view)
}
