package doc

// This file declares the preferred names of types whose original names are misleading. Both names denote the same
// type. The original names stay the declared ones, because the OpenAPI document derives its schema names from them.

// AuditEvent is an action that a user or API key performed or attempted.
type AuditEvent = Deed

// AuditQuery is a filter for audit events.
type AuditQuery = DeedQuery

// AuditLogCheck is the result of verifying the integrity of the audit log.
type AuditLogCheck = JournalCheck

// Approval is one person's approval of a document under two-person approval.
type Approval = Look

// Duplicate is a suspected duplicate of a document, with the reviewer's decision.
type Duplicate = Twin

// DuplicateDecision is a reviewer's decision on a suspected duplicate.
type DuplicateDecision = TwinAnswer

// DuplicateResolution is the request body that resolves a suspected duplicate.
type DuplicateResolution = TwinSaid

// PrecisionBound is a confidence threshold and the precision of the values that it accepts.
type PrecisionBound = Promise

// Retention is the retention policy: the minimum time that documents are kept, by type.
type Retention = Keeping

// RetentionRule is the retention period of one document type.
type RetentionRule = KeepRule

// RetentionForecast counts the documents whose retention period has ended or ends next.
type RetentionForecast = KeepOutlook

// ErasureRequest is an erasure that awaits a second person's approval.
type ErasureRequest = Erasing

// LLMSettings holds all LLM settings that an administrator can change.
type LLMSettings = CloudSettings

// LLMStatus holds the LLM settings, spending, evaluations and the health of each model.
type LLMStatus = CloudStatus

// LLMTestResult is the result of a connection test of an LLM provider.
type LLMTestResult = CloudTrial

// LLMUsage counts the documents that were sent to an LLM, by document type and week.
type LLMUsage = AskedShare

// LLMRetryResult is the number of documents whose LLM requests are being retried.
type LLMRetryResult = AskedAgain

// SpendingLimit is a cluster-wide spending limit for LLM requests.
type SpendingLimit = CloudCap

// SpendingLimits is a list of spending limits.
type SpendingLimits = CloudCaps

// DeferralRule defers the LLM requests of matching documents to a daily time window.
type DeferralRule = CloudWait

// ModelValidation summarises how well reviews confirm a model's values for one document type.
type ModelValidation = ModelProof

// Evaluation is an evaluation of an LLM on reviewed documents.
type Evaluation = ModelTrial

// EvaluationOptions holds the options of an LLM evaluation.
type EvaluationOptions = TrialWish

// EvaluationPlan is the estimated size and cost of an LLM evaluation.
type EvaluationPlan = TrialPlan

// EvaluationField holds a model's results for one field in an evaluation.
type EvaluationField = TrialField

// EgressRule sets how much of the matching fields may be sent to an external LLM provider.
type EgressRule = CloudRule

// EgressPolicy is the set of egress rules.
type EgressPolicy = CloudPolicy

// EgressRequest describes an outbound LLM request before it is authorised and sent.
type EgressRequest = Sending

// EgressOutcome is the result of an outbound LLM request.
type EgressOutcome = SendingOutcome

// EgressEntry is an outbound LLM request from the egress log, with its outcome.
type EgressEntry = Departure

// EgressEntryBody is an EgressEntry together with the request body.
type EgressEntryBody = DepartureBody

// EgressLogCheck is the result of verifying the integrity of the egress log.
type EgressLogCheck = LedgerCheck

// Node is one node of a cluster.
type Node = Member

// NodeState is the stage of a node between joining and leaving the cluster.
type NodeState = MemberState

// BucketTestResult is the result of a connection test of a bucket.
type BucketTestResult = BucketTrial

// WebhookTestResult is the result of sending a test message to a webhook.
type WebhookTestResult = WebhookTrial

// TypeDryRun is the result of a dry run of a new or changed document type on existing documents.
type TypeDryRun = TypeTrial

// BucketCapability is the preferred name of [Ability].
type BucketCapability = Ability

// FailedImport is the preferred name of [Unread].
type FailedImport = Unread

// DisclosureLevel is the preferred name of [CloudForm].
type DisclosureLevel = CloudForm

// ModelCapabilities is the preferred name of [Abilities].
type ModelCapabilities = Abilities

// ImageTokenRule is the preferred name of [PictureRule].
type ImageTokenRule = PictureRule

// SpendingLimitUsage is the preferred name of [CapUse].
type SpendingLimitUsage = CapUse

// LLMSpending is the preferred name of [CloudSpent].
type LLMSpending = CloudSpent

// LLMKey is the preferred name of [CloudKey].
type LLMKey = CloudKey

// EmergencyStop is the preferred name of [CloudStop].
type EmergencyStop = CloudStop

// LongContextResult is the preferred name of [LongTrial].
type LongContextResult = LongTrial

// AccountResolution is the preferred name of [AccountReply].
type AccountResolution = AccountReply

// AccountDecision is the preferred name of [AccountAnswer].
type AccountDecision = AccountAnswer

// AccountDecisionRecord is the preferred name of [AccountSaid].
type AccountDecisionRecord = AccountSaid

// AccountVerification is the preferred name of [AccountQuestion].
type AccountVerification = AccountQuestion

// EgressLogRecord is the preferred name of [LedgerEntry].
type EgressLogRecord = LedgerEntry

// SentRequest is the preferred name of [Sent].
type SentRequest = Sent

// LLMRequest is the preferred name of [ModelQuestion].
type LLMRequest = ModelQuestion

// LLMResponse is the preferred name of [ModelAnswer].
type LLMResponse = ModelAnswer

// LLMValue is the preferred name of [Asked].
type LLMValue = Asked

// LLMTypeUsage is the preferred name of [AskedType].
type LLMTypeUsage = AskedType

// TypeSuggestion is the preferred name of [Guess].
type TypeSuggestion = Guess

// FieldFeedback is the preferred name of [Said].
type FieldFeedback = Said

// ReconcileResult is the preferred name of [Reconciled].
type ReconcileResult = Reconciled

// DifferenceKind is the preferred name of [DifferenceWhy].
type DifferenceKind = DifferenceWhy

// LegalHold is the preferred name of [Hold].
type LegalHold = Hold

// Tombstone is the preferred name of [Erased].
type Tombstone = Erased

// SupplierSummary is the preferred name of [SupplierLine].
type SupplierSummary = SupplierLine

// AutomationImpact is the preferred name of [TypeThrough].
type AutomationImpact = TypeThrough

// DryRunDocument is the preferred name of [TriedDocument].
type DryRunDocument = TriedDocument

// DryRunField is the preferred name of [TriedField].
type DryRunField = TriedField

// Needs is the former name of [Type.RequiresVerified].
func (t Type) Needs(field string) bool { return t.RequiresVerified(field) }

// Wants is the former name of [Type.RequiresPresent].
func (t Type) Wants(s FieldSpec) bool { return t.RequiresPresent(s) }

// ByTwo is the former name of [Type.NeedsTwoApprovals].
func (t Type) ByTwo(r Result) bool { return t.NeedsTwoApprovals(r) }

// Looked is the former name of [Record.RecordApproval].
func (r *Record) Looked() int { return r.RecordApproval() }

// FoundDetail is the former name of [SearchAuditDetail].
func FoundDetail(list List) string { return SearchAuditDetail(list) }

// Allows is the former name of [CloudPolicy.MaxDisclosure].
func (p CloudPolicy) Allows(docType string, field string, source string) CloudForm {
	return p.MaxDisclosure(docType, field, source)
}

// CloudKeyVariable is the former name of [LLMKeyVariable].
func CloudKeyVariable(provider string) string { return LLMKeyVariable(provider) }

// Broken is the former name of [Connection.IsFailing].
func (c Connection) Broken() bool { return c.IsFailing() }

// Part is the former name of [Connection.DisplayName].
func (c Connection) Part() string { return c.DisplayName() }

// Passive is the former name of [Listen.PassivePortRange].
func (l Listen) Passive() (int, int) { return l.PassivePortRange() }

// Doubled is the former name of [Record.HasUnresolvedDuplicate].
func (r Record) Doubled() bool { return r.HasUnresolvedDuplicate() }

// SumKey is the former name of [Facts.DateTotalKey].
func (f Facts) SumKey() string { return f.DateTotalKey() }

// DepartureID is the former name of [EgressEntryID].
func DepartureID(node string, number uint64) string { return EgressEntryID(node, number) }

// ParseDeparture is the former name of [ParseEgressEntryID].
func ParseDeparture(id string) (string, uint64, bool) { return ParseEgressEntryID(id) }

// Asking is the former name of [ActionRequiredPhrases].
func Asking() []string { return ActionRequiredPhrases() }

// TypeInDoubt is the former name of [Result.IsTypeUncertain].
func (r Result) TypeInDoubt() bool { return r.IsTypeUncertain() }

// Alike is the former name of [Reconciled.IsInSync].
func (r Reconciled) Alike() bool { return r.IsInSync() }

// InDoubt is the former name of [Result.UnverifiedFields].
func (r Result) InDoubt() []string { return r.UnverifiedFields() }

// Sure is the former name of [Result.WithoutUnverified].
func (r Result) Sure() Result { return r.WithoutUnverified() }
