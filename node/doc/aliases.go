package doc

// This file keeps former public names working. It begins with the types that stay declared under their former names,
// because the OpenAPI document names schemas after them or another package's API refers to them. Both names of a
// pair denote the same type.

// AuditEvent is an action that a user or API key performed or attempted.
type AuditEvent = Deed

// AuditLogCheck is the result of verifying the integrity of the audit log.
type AuditLogCheck = JournalCheck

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

// ModelValidation summarises how well reviews confirm a model's values for one document type.
type ModelValidation = ModelProof

// Evaluation is an evaluation of an LLM on reviewed documents.
type Evaluation = ModelTrial

// EvaluationOptions holds the options of an LLM evaluation.
type EvaluationOptions = TrialWish

// EvaluationPlan is the estimated size and cost of an LLM evaluation.
type EvaluationPlan = TrialPlan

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

// LLMKey is the preferred name of [CloudKey].
type LLMKey = CloudKey

// AccountResolution is the preferred name of [AccountReply].
type AccountResolution = AccountReply

// ReconcileResult is the preferred name of [Reconciled].
type ReconcileResult = Reconciled

// LegalHold is the preferred name of [Hold].
type LegalHold = Hold

// DeedQuery is the former name of [AuditQuery].
//
// Deprecated: Use [AuditQuery].
type DeedQuery = AuditQuery

// Look is the former name of [Approval].
//
// Deprecated: Use [Approval].
type Look = Approval

// Twin is the former name of [Duplicate].
//
// Deprecated: Use [Duplicate].
type Twin = Duplicate

// TwinAnswer is the former name of [DuplicateDecision].
//
// Deprecated: Use [DuplicateDecision].
type TwinAnswer = DuplicateDecision

// CloudCap is the former name of [SpendingLimit].
//
// Deprecated: Use [SpendingLimit].
type CloudCap = SpendingLimit

// CloudCaps is the former name of [SpendingLimits].
//
// Deprecated: Use [SpendingLimits].
type CloudCaps = SpendingLimits

// CloudWait is the former name of [DeferralRule].
//
// Deprecated: Use [DeferralRule].
type CloudWait = DeferralRule

// TrialField is the former name of [EvaluationField].
//
// Deprecated: Use [EvaluationField].
type TrialField = EvaluationField

// CloudRule is the former name of [EgressRule].
//
// Deprecated: Use [EgressRule].
type CloudRule = EgressRule

// CloudPolicy is the former name of [EgressPolicy].
//
// Deprecated: Use [EgressPolicy].
type CloudPolicy = EgressPolicy

// Sending is the former name of [EgressRequest].
//
// Deprecated: Use [EgressRequest].
type Sending = EgressRequest

// SendingOutcome is the former name of [EgressOutcome].
//
// Deprecated: Use [EgressOutcome].
type SendingOutcome = EgressOutcome

// Ability is the former name of [BucketCapability].
//
// Deprecated: Use [BucketCapability].
type Ability = BucketCapability

// Unread is the former name of [FailedImport].
//
// Deprecated: Use [FailedImport].
type Unread = FailedImport

// CloudForm is the former name of [DisclosureLevel].
//
// Deprecated: Use [DisclosureLevel].
type CloudForm = DisclosureLevel

// Abilities is the former name of [ModelCapabilities].
//
// Deprecated: Use [ModelCapabilities].
type Abilities = ModelCapabilities

// PictureRule is the former name of [ImageTokenRule].
//
// Deprecated: Use [ImageTokenRule].
type PictureRule = ImageTokenRule

// CapUse is the former name of [SpendingLimitUsage].
//
// Deprecated: Use [SpendingLimitUsage].
type CapUse = SpendingLimitUsage

// CloudSpent is the former name of [LLMSpending].
//
// Deprecated: Use [LLMSpending].
type CloudSpent = LLMSpending

// CloudStop is the former name of [EmergencyStop].
//
// Deprecated: Use [EmergencyStop].
type CloudStop = EmergencyStop

// LongTrial is the former name of [LongContextResult].
//
// Deprecated: Use [LongContextResult].
type LongTrial = LongContextResult

// AccountAnswer is the former name of [AccountDecision].
//
// Deprecated: Use [AccountDecision].
type AccountAnswer = AccountDecision

// AccountSaid is the former name of [AccountDecisionRecord].
//
// Deprecated: Use [AccountDecisionRecord].
type AccountSaid = AccountDecisionRecord

// AccountQuestion is the former name of [AccountVerification].
//
// Deprecated: Use [AccountVerification].
type AccountQuestion = AccountVerification

// LedgerEntry is the former name of [EgressLogRecord].
//
// Deprecated: Use [EgressLogRecord].
type LedgerEntry = EgressLogRecord

// Sent is the former name of [SentRequest].
//
// Deprecated: Use [SentRequest].
type Sent = SentRequest

// ModelQuestion is the former name of [LLMRequest].
//
// Deprecated: Use [LLMRequest].
type ModelQuestion = LLMRequest

// ModelAnswer is the former name of [LLMResponse].
//
// Deprecated: Use [LLMResponse].
type ModelAnswer = LLMResponse

// Asked is the former name of [LLMValue].
//
// Deprecated: Use [LLMValue].
type Asked = LLMValue

// AskedType is the former name of [LLMTypeUsage].
//
// Deprecated: Use [LLMTypeUsage].
type AskedType = LLMTypeUsage

// Guess is the former name of [TypeSuggestion].
//
// Deprecated: Use [TypeSuggestion].
type Guess = TypeSuggestion

// Said is the former name of [FieldFeedback].
//
// Deprecated: Use [FieldFeedback].
type Said = FieldFeedback

// DifferenceWhy is the former name of [DifferenceKind].
//
// Deprecated: Use [DifferenceKind].
type DifferenceWhy = DifferenceKind

// Erased is the former name of [Tombstone].
//
// Deprecated: Use [Tombstone].
type Erased = Tombstone

// SupplierLine is the former name of [SupplierSummary].
//
// Deprecated: Use [SupplierSummary].
type SupplierLine = SupplierSummary

// TypeThrough is the former name of [AutomationImpact].
//
// Deprecated: Use [AutomationImpact].
type TypeThrough = AutomationImpact

// TriedDocument is the former name of [DryRunDocument].
//
// Deprecated: Use [DryRunDocument].
type TriedDocument = DryRunDocument

// TriedField is the former name of [DryRunField].
//
// Deprecated: Use [DryRunField].
type TriedField = DryRunField

// Needs is the former name of [Type.RequiresVerified].
//
// Deprecated: Use [Type.RequiresVerified].
func (t Type) Needs(field string) bool { return t.RequiresVerified(field) }

// Wants is the former name of [Type.RequiresPresent].
//
// Deprecated: Use [Type.RequiresPresent].
func (t Type) Wants(s FieldSpec) bool { return t.RequiresPresent(s) }

// ByTwo is the former name of [Type.NeedsTwoApprovals].
//
// Deprecated: Use [Type.NeedsTwoApprovals].
func (t Type) ByTwo(r Result) bool { return t.NeedsTwoApprovals(r) }

// Looked is the former name of [Record.RecordApproval].
//
// Deprecated: Use [Record.RecordApproval].
func (r *Record) Looked() int { return r.RecordApproval() }

// FoundDetail is the former name of [SearchAuditDetail].
//
// Deprecated: Use [SearchAuditDetail].
func FoundDetail(list List) string { return SearchAuditDetail(list) }

// Allows is the former name of [CloudPolicy.MaxDisclosure].
//
// Deprecated: Use [CloudPolicy.MaxDisclosure].
func (p EgressPolicy) Allows(docType string, field string, source string) DisclosureLevel {
	return p.MaxDisclosure(docType, field, source)
}

// CloudKeyVariable is the former name of [LLMKeyVariable].
//
// Deprecated: Use [LLMKeyVariable].
func CloudKeyVariable(provider string) string { return LLMKeyVariable(provider) }

// Broken is the former name of [Connection.IsFailing].
//
// Deprecated: Use [Connection.IsFailing].
func (c Connection) Broken() bool { return c.IsFailing() }

// Part is the former name of [Connection.DisplayName].
//
// Deprecated: Use [Connection.DisplayName].
func (c Connection) Part() string { return c.DisplayName() }

// Passive is the former name of [Listen.PassivePortRange].
//
// Deprecated: Use [Listen.PassivePortRange].
func (l Listen) Passive() (int, int) { return l.PassivePortRange() }

// Doubled is the former name of [Record.HasUnresolvedDuplicate].
//
// Deprecated: Use [Record.HasUnresolvedDuplicate].
func (r Record) Doubled() bool { return r.HasUnresolvedDuplicate() }

// SumKey is the former name of [Facts.DateTotalKey].
//
// Deprecated: Use [Facts.DateTotalKey].
func (f Facts) SumKey() string { return f.DateTotalKey() }

// DepartureID is the former name of [EgressEntryID].
//
// Deprecated: Use [EgressEntryID].
func DepartureID(node string, number uint64) string { return EgressEntryID(node, number) }

// ParseDeparture is the former name of [ParseEgressEntryID].
//
// Deprecated: Use [ParseEgressEntryID].
func ParseDeparture(id string) (string, uint64, bool) { return ParseEgressEntryID(id) }

// Asking is the former name of [ActionRequiredPhrases].
//
// Deprecated: Use [Result.Notices].
func Asking() []string { return ActionRequiredPhrases() }

// TypeInDoubt is the former name of [Result.IsTypeUncertain].
//
// Deprecated: Use [Result.IsTypeUncertain].
func (r Result) TypeInDoubt() bool { return r.IsTypeUncertain() }

// Alike is the former name of [Reconciled.IsInSync].
//
// Deprecated: Use [Reconciled.IsInSync].
func (r ReconcileResult) Alike() bool { return r.IsInSync() }

// InDoubt is the former name of [Result.UnverifiedFields].
//
// Deprecated: Use [Result.UnverifiedFields].
func (r Result) InDoubt() []string { return r.UnverifiedFields() }

// Sure is the former name of [Result.WithoutUnverified].
//
// Deprecated: Use [Result.WithoutUnverified].
func (r Result) Sure() Result { return r.WithoutUnverified() }
