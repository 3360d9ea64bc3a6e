package main

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// freeOfferedAreas chooses "Text here may vary" for each area that the review of rec offers.
func (n *node) freeOfferedAreas(ctx context.Context, rec doc.Record) error {
	if rec.Result == nil {
		return nil
	}
	for _, h := range rec.Result.Holds {
		if h.Area == nil {
			continue
		}
		if _, err := n.client.FreeArea(ctx, rec.ID, h.Area.ID); err != nil {
			return err
		}
	}
	return nil
}

// freeListedAreas makes that choice for each area that the page of the type t lists as a cause of requests.
func (n *node) freeListedAreas(ctx context.Context, t doc.Type) error {
	layouts, err := n.client.LayoutAreas(ctx, t.Name)
	if err != nil {
		return err
	}
	for _, layout := range layouts {
		for _, area := range layout.Changing {
			if _, err := n.client.FreeArea(ctx, area.Document, area.ID); err != nil {
				return err
			}
		}
	}
	return nil
}
