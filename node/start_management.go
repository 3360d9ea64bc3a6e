package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/bulk"
	doctypesapi "github.com/recto-edge/recto/node/api/doctypes"
	"github.com/recto-edge/recto/node/api/learning"
	llmapi "github.com/recto-edge/recto/node/api/llm"
	"github.com/recto-edge/recto/node/api/reports"
	"github.com/recto-edge/recto/node/api/settings"
	"github.com/recto-edge/recto/node/api/users"
	"github.com/recto-edge/recto/node/api/workers"
	"github.com/recto-edge/recto/node/auth/passkey"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// managementRoutes returns the routes for users, document types, learning, bulk actions, reports, OCR
// languages and remote workers.
func (n *Node) managementRoutes(desk *review.Dispatcher) []api.Route {
	dryRunner := doctypes.DryRunner{Types: n.types, Documents: documents{n}, Reader: n.worker, Through: func(ctx context.Context, draft doc.Type) (doc.AutomationImpact, error) {
		return n.models.AutomationImpact(ctx, draft, n.db.Index())
	}}
	curve := func(ctx context.Context, typeName string) (doc.TargetCurve, error) {
		c, err := n.models.Curve(ctx, typeName, n.db.Index())
		if err == nil {
			c.Review, err = n.reviews.PreviewModes(ctx, typeName)
		}
		return c, err
	}
	page := &doctypesapi.TypePage{
		Types: n.types, Documents: documents{n}, Desk: desk, Updater: n.gate, ResolveFormer: n.formerResolver().ResolveRecord,
		DisplayName: n.auth.DisplayName, ModelUsage: llmapi.TypeUsage(n.gate.TypeShare), Lists: n.lists,
	}
	return slices.Concat(users.Routes(n.userServices()), doctypesapi.Routes(page, dryRunner), learning.Routes(page, n.models, curve),
		settings.Languages{Store: n.languages, Facts: n.health.Facts}.Routes(),
		settings.Deadlines{Settings: n.deadlines(), Sources: n.userServices().SourceOptions}.Routes(),
		doctypesapi.UpdateRoutes(n.types, n.gate),
		settings.KeyRotationRoutes(n.rotateSecretsKey),
		learning.LayoutRoutes(page, n.learner, n.layouts, n.record.Get),
		bulk.Routes(bulk.Ports{Documents: documents{n}, Reviews: reviews{n.reviews, n}, Types: n.types, People: n.auth.ListUsers, Desk: desk, CheckErasure: n.keeper.CheckErasure,
			NeedsSecondPerson: n.keeper.NeedsSecondPerson, PreviewErasure: n.erasures().Preview, ListRelated: n.erasures().ListRelated, ExportMarks: n.batches.Marks, Export: exportAdapter{n}.Export}), reports.Routes(n.record, n.types), workers.Routes(n.farm, n.record.Depth, n.members.UnstoredCount, n.gate.Backlog))
}

// typeEditor returns the services behind the page that edits document types. The extractor adds the preview.
func (n *Node) typeEditor() doctypesapi.Editor {
	return doctypesapi.Editor{
		Types: n.types, Documents: documents{n}, Updater: n.gate, Settings: n.learner, HasModel: n.gate.HasModel, DraftType: n.draftType,
	}
}

// userServices returns the services behind the pages for users, API keys and access scopes.
func (n *Node) userServices() users.Site {
	return users.Site{
		Auth: n.auth, Types: n.types.List, Sources: n.inputSources, FindRule: n.findRuleForSource,
		Passkeys: passkey.Keys{Auth: n.auth, Store: n.members.State()},
	}
}

// checklist returns the first-run checklist, or nil while its facts cannot be read.
func (n *Node) checklist() ui.Checklist {
	accounts, usersErr := n.auth.ListUsers()
	keys, keysErr := n.auth.ListKeys()
	suppliers, suppliersErr := n.books.Suppliers("", "")
	newest, documentsErr := n.db.Index().List(doc.Query{})
	if err := errors.Join(usersErr, keysErr, suppliersErr, documentsErr); err != nil {
		n.log.Warn("cannot load the first-run checklist", "error", err)
		return nil
	}
	return settings.Installation{
		Companies: len(n.books.Companies()), Suppliers: suppliers, Users: len(accounts), Keys: keys, Connections: n.connections.All(), Sections: all.Sections(),
		Documents: newest.Documents, WithoutInvoices: n.types.IsDisabled(doc.TypeBooked),
	}.Checklist()
}

// lastUsedSavePeriod is how often a node saves the last-used times of users and API keys.
const lastUsedSavePeriod = 5 * time.Minute

// saveLastUsed writes the last-used times of users and API keys to the cluster state, so that every node can list
// them.
func (n *Node) saveLastUsed(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if err := n.auth.FlushLastUsed(ctx); err != nil {
		n.log.Debug("saving last-used times failed", "error", err)
	}
}
