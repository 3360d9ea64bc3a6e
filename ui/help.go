package ui

import (
	"html/template"
	"maps"
	"slices"
)

// PageManual is the name of the page that shows one page of the manual.
const PageManual = "manual"

// ManualIndex is the URL path of the manual's table of contents.
const ManualIndex = "/manual/README.md"

// Manual is the data of one page of the manual.
type Manual struct {
	Frame
	Heading  string
	Contents []Option // the page's sections: anchor and title
	Body     template.HTML
}

// helpTopics maps the name of a page to its section of the manual.
var helpTopics = map[string]string{
	PageOverview: "operate.md#dashboard", PageSettings: "concepts.md#the-web-interface", PagePanels: "concepts.md#the-web-interface",
	PageQueue: "review.md#why-a-document-waits", PageReview: "review.md#check-and-correct-values", PageEditPages: "pages.md#edit-pages",
	PageDocuments: "review.md#find-and-approve-documents-in-the-list", PageMany: "review.md#find-and-approve-documents-in-the-list",
	PageReports:   "learning.md#measure-your-own-documents",
	PageSuppliers: "suppliers.md#enter-your-company-and-suppliers", PageCompany: "suppliers.md#enter-your-company-and-suppliers", PageSupplier: "suppliers.md#new-bank-accounts",
	PageExports: "outputs.md#export-batches", PageExportBatch: "outputs.md#export-batches", PageDatev: "outputs.md#datev",
	PageExportTemplateEdit: "outputs.md#export-templates", PageDownload: "outputs.md#export-templates",
	PageReferenceLists: "reference/lists.md", PageReferenceList: "reference/lists.md#access",
	PageLanguages: "operate.md#set-the-ocr-languages",
	PageDeadlines: "reference/review.md#deadlines",
	PagePayments:  "reference/payment.md#if-you-pay-nothing",
	PageApproval:  "review.md#two-person-approval",
	PageTypes:     "types.md", PageType: "types.md#the-page-of-a-type", PageTypeEdit: "types.md#create-a-type-in-the-browser",
	PageCloud: "llm.md", PageModelRequests: "llm.md#see-what-is-sent",
	PagePeople: "users.md#add-a-user", PageKeys: "users.md#create-an-api-key", PageSees: "users.md#access-scopes", PageAccount: "users.md#two-factor-authentication",
	PageRetention: "security.md#retention-and-legal-holds", PageAudit: "security.md#audit-log",
	PageInvite: "cluster.md#add-nodes", PageConfirm: "cluster.md#maintain-or-remove-a-node",
	PageStatus: "operate.md#check-health", PageError: "troubleshooting.md", PageManual: "README.md",
	"/settings/inputs": "inputs.md", "/settings/outputs": "outputs.md", "/settings/sign-on": "users.md#single-sign-on",
}

// HelpTopics returns the section of the manual for each page, as a file name with an optional anchor. A key is a
// page's name, or a URL path where several pages share one template.
func HelpTopics(sections []Section) map[string]string {
	topics := maps.Clone(helpTopics)
	for _, s := range sections {
		topics[s.Path] = s.Manual
		for _, page := range s.pageNames() {
			topics[page] = s.Manual
		}
	}
	return topics
}

// helpLink returns the URL of the manual's section for the named page, shown at the URL path urlPath.
func helpLink(topics map[string]string, page, urlPath string) string {
	for key, topic := range topics {
		if hasPathPrefix(urlPath, key) {
			return "/manual/" + topic
		}
	}
	if topic, ok := topics[page]; ok {
		return "/manual/" + topic
	}
	return ManualIndex
}

// ChecklistStep is one step of the first-run checklist.
type ChecklistStep struct {
	Name, Path string // message key in "checklist", and the page on which the step is done
	Done       bool
	Optional   bool // the checklist is complete without this step
}

// Checklist lists what an admin should set up in a new installation.
type Checklist []ChecklistStep

// Completed returns the number of steps that are done.
func (c Checklist) Completed() int {
	n := 0
	for _, step := range c {
		if step.Done {
			n++
		}
	}
	return n
}

// Open reports whether a step that is not optional remains to be done.
func (c Checklist) Open() bool {
	return slices.ContainsFunc(c, func(step ChecklistStep) bool { return !step.Done && !step.Optional })
}
