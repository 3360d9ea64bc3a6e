package client

import (
	"context"
	"io"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// This file keeps the former names of renamed methods working.

// Keeping is the former name of [RetentionStatus].
//
// Deprecated: Use [RetentionStatus].
type Keeping = RetentionStatus

// Deeds is the former name of [Client.AuditEvents].
//
// Deprecated: Use [Client.AuditEvents].
func (c *Client) Deeds(ctx context.Context, filters url.Values) (events []doc.AuditEvent, more bool, err error) {
	return c.AuditEvents(ctx, filters)
}

// CheckJournal is the former name of [Client.CheckAuditLog].
//
// Deprecated: Use [Client.CheckAuditLog].
func (c *Client) CheckJournal(ctx context.Context) (doc.AuditLogCheck, error) {
	return c.CheckAuditLog(ctx)
}

// Cloud is the former name of [Client.LLMStatus].
//
// Deprecated: Use [Client.LLMStatus].
func (c *Client) Cloud(ctx context.Context) (doc.LLMStatus, error) {
	return c.LLMStatus(ctx)
}

// SetCloud is the former name of [Client.SetLLMSettings].
//
// Deprecated: Use [Client.SetLLMSettings].
func (c *Client) SetCloud(ctx context.Context, s doc.LLMSettings) (doc.LLMSettings, error) {
	return c.SetLLMSettings(ctx, s)
}

// SetCloudKey is the former name of [Client.SetLLMKey].
//
// Deprecated: Use [Client.SetLLMKey].
func (c *Client) SetCloudKey(ctx context.Context, provider, key string) error {
	return c.SetLLMKey(ctx, provider, key)
}

// AskedShare is the former name of [Client.LLMUsage].
//
// Deprecated: Use [Client.LLMUsage].
func (c *Client) AskedShare(ctx context.Context, weeks int) (doc.LLMUsage, error) {
	return c.LLMUsage(ctx, weeks)
}

// TestCloud is the former name of [Client.TestLLM].
//
// Deprecated: Use [Client.TestLLM].
func (c *Client) TestCloud(ctx context.Context, provider string) (doc.LLMTestResult, error) {
	return c.TestLLM(ctx, provider)
}

// PlanTrial is the former name of [Client.PlanEvaluation].
//
// Deprecated: Use [Client.PlanEvaluation].
func (c *Client) PlanTrial(ctx context.Context, provider string, opts doc.EvaluationOptions) (doc.EvaluationPlan, error) {
	return c.PlanEvaluation(ctx, provider, opts)
}

// StartTrial is the former name of [Client.StartEvaluation].
//
// Deprecated: Use [Client.StartEvaluation].
func (c *Client) StartTrial(ctx context.Context, provider string, opts doc.EvaluationOptions) (doc.Evaluation, error) {
	return c.StartEvaluation(ctx, provider, opts)
}

// ApproveTrial is the former name of [Client.ApproveEvaluation].
//
// Deprecated: Use [Client.ApproveEvaluation].
func (c *Client) ApproveTrial(ctx context.Context, provider string) error {
	return c.ApproveEvaluation(ctx, provider)
}

// DropTrial is the former name of [Client.DiscardEvaluation].
//
// Deprecated: Use [Client.DiscardEvaluation].
func (c *Client) DropTrial(ctx context.Context, provider string) error {
	return c.DiscardEvaluation(ctx, provider)
}

// BackCloud is the former name of [Client.RollBackLLM].
//
// Deprecated: Use [Client.RollBackLLM].
func (c *Client) BackCloud(ctx context.Context) error {
	return c.RollBackLLM(ctx)
}

// ForecastCloud is the former name of [Client.ForecastLLMCost].
//
// Deprecated: Use [Client.ForecastLLMCost].
func (c *Client) ForecastCloud(ctx context.Context, docType string, documents int) (doc.ModelForecast, error) {
	return c.ForecastLLMCost(ctx, docType, documents)
}

// CloudProofs is the former name of [Client.LLMValidations].
//
// Deprecated: Use [Client.LLMValidations].
func (c *Client) CloudProofs(ctx context.Context) ([]doc.ModelValidation, error) {
	return c.LLMValidations(ctx)
}

// AskAgain is the former name of [Client.RetryLLMRequests].
//
// Deprecated: Use [Client.RetryLLMRequests].
func (c *Client) AskAgain(ctx context.Context) (doc.LLMRetryResult, error) {
	return c.RetryLLMRequests(ctx)
}

// StopCloud is the former name of [Client.StopLLM].
//
// Deprecated: Use [Client.StopLLM].
func (c *Client) StopCloud(ctx context.Context) error {
	return c.StopLLM(ctx)
}

// ResumeCloud is the former name of [Client.ResumeLLM].
//
// Deprecated: Use [Client.ResumeLLM].
func (c *Client) ResumeCloud(ctx context.Context) error {
	return c.ResumeLLM(ctx)
}

// Departures is the former name of [Client.EgressEntries].
//
// Deprecated: Use [Client.EgressEntries].
func (c *Client) Departures(ctx context.Context, id doc.ID, limit int) ([]doc.EgressEntry, error) {
	return c.EgressEntries(ctx, id, limit)
}

// Departure is the former name of [Client.EgressEntry].
//
// Deprecated: Use [Client.EgressEntry].
func (c *Client) Departure(ctx context.Context, id string) (doc.EgressEntryBody, error) {
	return c.EgressEntry(ctx, id)
}

// CheckLedger is the former name of [Client.CheckEgressLog].
//
// Deprecated: Use [Client.CheckEgressLog].
func (c *Client) CheckLedger(ctx context.Context) (doc.EgressLogCheck, error) {
	return c.CheckEgressLog(ctx)
}

// Keeping is the former name of [Client.Retention].
//
// Deprecated: Use [Client.Retention].
func (c *Client) Keeping(ctx context.Context) (RetentionStatus, error) {
	return c.Retention(ctx)
}

// SetKeeping is the former name of [Client.SetRetention].
//
// Deprecated: Use [Client.SetRetention].
func (c *Client) SetKeeping(ctx context.Context, settings doc.Retention) error {
	return c.SetRetention(ctx, settings)
}

// Site is the former name of [Client.Companies].
//
// Deprecated: Use [Client.Companies].
func (c *Client) Site(ctx context.Context) ([]doc.Company, error) {
	return c.Companies(ctx)
}

// SetSite is the former name of [Client.SetCompanies].
//
// Deprecated: Use [Client.SetCompanies].
func (c *Client) SetSite(ctx context.Context, companies []doc.Company) ([]doc.Company, error) {
	return c.SetCompanies(ctx, companies)
}

// ForgetSupplier is the former name of [Client.DeleteSupplier].
//
// Deprecated: Use [Client.DeleteSupplier].
func (c *Client) ForgetSupplier(ctx context.Context, id string) error {
	return c.DeleteSupplier(ctx, id)
}

// AnswerBefore is the former name of [Client.ResolveDuplicate].
//
// Deprecated: Use [Client.ResolveDuplicate].
func (c *Client) AnswerBefore(ctx context.Context, id doc.ID, decision doc.DuplicateResolution) (doc.Record, error) {
	return c.ResolveDuplicate(ctx, id, decision)
}

// LimitUser is the former name of [Client.SetUserScope].
//
// Deprecated: Use [Client.SetUserScope].
func (c *Client) LimitUser(ctx context.Context, name string, s sight.Scope) error {
	return c.SetUserScope(ctx, name, s)
}

// LimitKey is the former name of [Client.SetKeyScope].
//
// Deprecated: Use [Client.SetKeyScope].
func (c *Client) LimitKey(ctx context.Context, id string, s sight.Scope) error {
	return c.SetKeyScope(ctx, id, s)
}

// RequireSecond is the former name of [Client.RequireMFA].
//
// Deprecated: Use [Client.RequireMFA].
func (c *Client) RequireSecond(ctx context.Context, policy string) error {
	return c.RequireMFA(ctx, policy)
}

// DropSecond is the former name of [Client.ResetMFA].
//
// Deprecated: Use [Client.ResetMFA].
func (c *Client) DropSecond(ctx context.Context, name string) error {
	return c.ResetMFA(ctx, name)
}

// Procedure is the former name of [Client.ProcedureDocumentation].
//
// Deprecated: Use [Client.ProcedureDocumentation].
func (c *Client) Procedure(ctx context.Context, language string) (io.ReadCloser, error) {
	return c.ProcedureDocumentation(ctx, language)
}

// PostgresOff is the former name of [Client.DisablePostgres].
//
// Deprecated: Use [Client.DisablePostgres].
func (c *Client) PostgresOff(ctx context.Context) error { return c.DisablePostgres(ctx) }

// UseSuppliers is the former name of [Client.ActivateSupplierList].
//
// Deprecated: Use [Client.ActivateSupplierList].
func (c *Client) UseSuppliers(ctx context.Context, digest string, name string) error {
	return c.ActivateSupplierList(ctx, digest, name)
}

// AnswerAccount is the former name of [Client.ResolveBankAccount].
//
// Deprecated: Use [Client.ResolveBankAccount].
func (c *Client) AnswerAccount(ctx context.Context, id doc.ID, decision doc.AccountResolution) (doc.Record, error) {
	return c.ResolveBankAccount(ctx, id, decision)
}

// LinkUser is the former name of [Client.CreateUserLink].
//
// Deprecated: Use [Client.CreateUserLink].
func (c *Client) LinkUser(ctx context.Context, name string) (UserLink, error) {
	return c.CreateUserLink(ctx, name)
}
